using Growr.Actors.Common;
using Growr.Actors.Tenancy;
using Growr.Host.Accounts;
using Growr.Host.Node;
using GraphQL.Types;

namespace Growr.Host.Api.Credentials;

/// <summary>
/// New keys for what an organization issues, and for the layers above people's keys: the organization's by its admin, the node's by its operator. A repeat of these makes
/// one more, which does no harm. LIMIT: nobody's record opens while an organization's is changed, a few milliseconds for each of its borrowers.
/// </summary>
internal static class KeyFields
{
    public static void Add(Gate mutation, GrowrNode node, AccountServices accounts)
    {
        var done = RecordTypes.Required(new BooleanGraphType());
        mutation.Command("rotateDataKey",
            "Encrypts the personal data of your organization with a new key, and destroys the old one. For operators: "
                + "the data of the node's own people.", done, Access.To(Act.ManageUsers), async call =>
        {
            if (call.Scope is not (Scope.UsersOfOwnOrganization or Scope.AdminsOfAnyOrganization))
                throw new RefusedError(new Refusal(Codes.Forbidden, "Only an admin of the organization can do this."));
            await Task.Run(() => accounts.DataKeys.RotateAsync(call.Caller.Tenant));
            return true;
        });
        mutation.Command("rotateIssuerKey", "Makes a new key for the credentials that your organization issues, and "
            + "returns its ID. Credentials signed before stay valid.", RecordTypes.Required(new StringGraphType()),
            Access.To(Act.IssueCredentials), async call =>
        {
            if (call.Scope != Scope.AsOwnIssuer)
                throw new RefusedError(new Refusal(Codes.Forbidden,
                    "Only an admin of the organization that issues can do this."));
            if (node.Identities.WebNameOf(call.Caller.Tenant) is null)
                throw new RefusedError(new Refusal(Codes.IllegalState, "This organization's DID is its key, so the key "
                    + "cannot change. It can once the node's operator has set --public-url."));
            (await node.Issuers.RotateKeyAsync(call.Caller.Tenant, call.Command, call.Caller.User)).OrThrow();
            return node.Identities.IssuerOf(call.Caller.Tenant, node.Settings.Clock.GetUtcNow()).KeyId;
        });
        mutation.Command("rotateMasterKey", "Protects the organizations' keys with a new master key of the node, and "
            + "destroys the old one.", done, Access.To(Act.ManageNode), async _ =>
        {
            await Task.Run(node.PersonKeys.RotateMaster);
            return true;
        });
    }
}
