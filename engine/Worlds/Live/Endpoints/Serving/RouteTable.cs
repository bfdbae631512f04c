using Microsoft.AspNetCore.Http;

namespace Aurigraph.Live.Endpoints.Serving;

/// <summary>Hands each request to the handler of its path and method. Paths and methods match in any case, and a path may end with a slash.
/// An unknown path gets status 404, and another method 405 with the header <c>Allow</c>; neither gets a body.</summary>
/// <param name="guard">Checks the requests for every path that is not added as public.</param>
internal sealed class RouteTable(ClientGuard guard)
{
    private const string Id = "id";
    private const string IdSegment = "/{" + Id + "}";

    /// <summary>Each path has one method.</summary>
    private readonly Dictionary<string, Route> _routes = new(StringComparer.OrdinalIgnoreCase);

    /// <summary>Method and path of each route.</summary>
    public IEnumerable<string> Names => _routes.Select(r => $"{r.Value.Method} {r.Key}");

    /// <summary>Adds a path for GET.</summary>
    /// <param name="path">The path. It may end with <c>/{id}</c>, which matches one segment and becomes the route value <c>id</c>.</param>
    /// <param name="handler">Answers the requests.</param>
    public void MapGet(string path, RequestDelegate handler) => _routes.Add(path, new Route(HttpMethods.Get, handler));

    /// <summary>Adds a path for GET that needs no token. Its replies must tell nothing of what the ledger holds.</summary>
    public void MapPublic(string path, RequestDelegate handler) => _routes.Add(path, new Route(HttpMethods.Get, handler, IsPublic: true));

    /// <summary>Adds a path for POST.</summary>
    public void MapPost(string path, RequestDelegate handler) => _routes.Add(path, new Route(HttpMethods.Post, handler));

    /// <summary>Answers a request.</summary>
    public Task InvokeAsync(HttpContext http)
    {
        Route? route = Find(http.Request);
        if (route is not null && HttpMethods.Equals(route.Method, http.Request.Method))
        {
            if (!route.IsPublic)
                guard.RequireToken(http);
            return route.Handler(http);
        }
        http.Response.StatusCode = route is null ? StatusCodes.Status404NotFound : StatusCodes.Status405MethodNotAllowed;
        if (route is not null)
            http.Response.Headers.Allow = route.Method;
        return Task.CompletedTask;
    }

    private Route? Find(HttpRequest request)
    {
        string path = request.Path.Value ?? "";
        if (path.EndsWith('/'))
            path = path[..^1];
        if (!path.EndsWith(IdSegment, StringComparison.OrdinalIgnoreCase) && _routes.TryGetValue(path, out Route? route))
            return route;
        int slash = path.LastIndexOf('/');
        if (slash < 0 || slash == path.Length - 1 || !_routes.TryGetValue(path[..slash] + IdSegment, out route))
            return null;
        request.RouteValues[Id] = path[(slash + 1)..];
        return route;
    }

    private sealed record Route(string Method, RequestDelegate Handler, bool IsPublic = false);
}
