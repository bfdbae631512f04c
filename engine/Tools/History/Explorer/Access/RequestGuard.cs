using System.Net;
using Microsoft.AspNetCore.Http;
using Microsoft.Net.Http.Headers;

namespace Aurigraph.History.Explorer.Access;

/// <summary>Refuses requests that other web sites could make in the user's browser. A site whose name was pointed at this machine sends
/// another <c>Host</c>; a form on a foreign page sends another <c>Origin</c>.</summary>
internal sealed class RequestGuard(ExplorerSettings settings)
{
    private readonly HashSet<string> _hosts = new(StringComparer.OrdinalIgnoreCase)
    {
        "localhost", "127.0.0.1", "[::1]", Bracketed(settings.Address),
    };

    /// <summary>Answers a refused request, or passes it on.</summary>
    public Task InvokeAsync(HttpContext context, RequestDelegate next)
    {
        HttpRequest request = context.Request;
        if (!_hosts.Contains(request.Host.Host) && !settings.Hosts.Contains(request.Host.Host, StringComparer.OrdinalIgnoreCase))
        {
            return Refuse(context, StatusCodes.Status421MisdirectedRequest,
                $"The host `{request.Host.Host}` is not served here. If it is a name of this machine, start the server with --host.");
        }
        string? origin = request.Headers.Origin;
        if (origin is not null && !string.Equals(origin, $"{request.Scheme}://{request.Host}", StringComparison.OrdinalIgnoreCase))
            return Refuse(context, StatusCodes.Status403Forbidden, "Requests from other sites are refused.");
        context.Response.Headers[HeaderNames.XContentTypeOptions] = "nosniff";
        context.Response.Headers[HeaderNames.XFrameOptions] = "DENY";
        context.Response.Headers["Referrer-Policy"] = "no-referrer";
        return next(context);
    }

    private static Task Refuse(HttpContext context, int status, string why)
    {
        context.Response.StatusCode = status;
        return context.Response.WriteAsJsonAsync(new Refusal(why));
    }

    private static string Bracketed(IPAddress address) => address.GetAddressBytes().Length == 16 ? $"[{address}]" : address.ToString();
}

/// <summary>Why a request was refused.</summary>
/// <param name="Error">Cause and remedy.</param>
internal sealed record Refusal(string Error);
