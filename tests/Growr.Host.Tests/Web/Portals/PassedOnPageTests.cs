using Growr.Host.Tests.Web.Http;
using Growr.Host.Tests.Web.Http.Forwarding;
using Microsoft.AspNetCore.Http;

namespace Growr.Host.Tests.Web.Portals;

[Collection(typeof(PassedOnNodes))]
public sealed class PassedOnPageTests(PassedOnApiNode node)
{
    [Fact]
    public async Task What_a_form_has_done_is_said_through_another_member() =>
        (await PageClient.Of(node.Admin).DoAsync("me", "save", "locale=en")).Says("The settings are saved.");

    [Fact]
    public async Task A_form_with_a_file_reaches_the_home_of_its_organization()
    {
        var list = $"Name,Phone,Note\nZawadi,0764000001,{new string('a', 900)}\n{new string('\n', 400_000)}";
        var answer = await PageClient.Of(node.Admin).UploadAsync("office/people/import", "import", list, "dryRun=yes");
        answer.Says("This is what would happen.");
    }

    [Fact]
    public async Task A_page_goes_to_the_home_of_its_cookie_whatever_else_the_request_shows()
    {
        var request = new DefaultHttpContext().Request;
        (request.Path, request.Headers.Cookie) = ("/office", $"__Host-growr={node.Admin.Token}");
        request.Headers.Authorization = "Basic YTpi";
        request.Method = HttpMethods.Get;
        Assert.Equal(node.Organization, await Routed.TenantOfAsync(node.Gate, request.HttpContext));
    }

    [Fact]
    public async Task An_operators_page_goes_to_the_home_of_the_node_also_with_an_admins_cookie()
    {
        var request = new DefaultHttpContext().Request;
        (request.Path, request.Headers.Cookie) = ("/node/keys", $"__Host-growr={node.Admin.Token}");
        request.Method = HttpMethods.Get;
        Assert.Equal("node", await Routed.TenantOfAsync(node.Gate, request.HttpContext));
    }
}
