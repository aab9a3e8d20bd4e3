using GraphQL;
using Growr.Node.Hosting;

namespace Growr.Web.Api;

/// <summary>A field learns its node from the request, so the schema can be made before there is a node.</summary>
internal static class FieldContext
{
    extension(IResolveFieldContext context)
    {
        public Gate Gate => context.RequestServices!.Get<Gate>();

        public ApiRequest Request => (ApiRequest)context.UserContext;
    }
}
