using Aurigraph.Live.Endpoints;
using Aurigraph.Live.Endpoints.Serving;
using Microsoft.AspNetCore.Http;

namespace Aurigraph.Live.Tests.Endpoints;

public sealed class RouteTableTests
{
    [Theory]
    [InlineData("POST", "/things", 202, null)]
    [InlineData("POST", "/Things/", 202, null)]
    [InlineData("GET", "/things/Ab", 200, "Ab")]
    [InlineData("GET", "/THINGS/ab/", 200, "ab")]
    [InlineData("GET", "/things/{id}", 200, "{id}")]
    [InlineData("GET", "/things/", 405, null)]
    [InlineData("HEAD", "/things/ab", 405, null)]
    [InlineData("GET", "/things//", 404, null)]
    [InlineData("GET", "/things/a/b", 404, null)]
    [InlineData("POST", "//things", 404, null)]
    [InlineData("GET", "/", 404, null)]
    [InlineData("OPTIONS", "", 404, null)]
    public async Task A_request_reaches_the_handler_of_its_path_and_method(string method, string path, int status, string? id)
    {
        object? received = null;
        RouteTable routes = new(new ClientGuard(new EndpointSettings()));
        routes.MapPost("/things", http =>
        {
            http.Response.StatusCode = StatusCodes.Status202Accepted;
            return Task.CompletedTask;
        });
        routes.MapGet("/things/{id}", http =>
        {
            received = http.Request.RouteValues["id"];
            return Task.CompletedTask;
        });
        DefaultHttpContext request = new() { Request = { Method = method, Path = path } };

        await routes.InvokeAsync(request);

        Assert.Equal((status, id), (request.Response.StatusCode, (string?)received));
    }
}
