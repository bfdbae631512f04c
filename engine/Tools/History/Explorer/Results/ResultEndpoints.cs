using Aurigraph.History.Explorer.Access;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.AspNetCore.Routing;

namespace Aurigraph.History.Explorer.Results;

/// <summary>Lists results and serves their files.</summary>
internal static class ResultEndpoints
{
    private static readonly Dictionary<string, string> Types = new(StringComparer.Ordinal)
    {
        [".html"] = "text/html; charset=utf-8",
        [".json"] = "application/json; charset=utf-8",
        [".csv"] = "text/csv; charset=utf-8",
        [".yaml"] = "text/plain; charset=utf-8",
        [".txt"] = "text/plain; charset=utf-8",
        [".md"] = "text/plain; charset=utf-8",
        [".parquet"] = "application/vnd.apache.parquet",
        [".png"] = "image/png",
        [".svg"] = "image/svg+xml",
    };

    public static void Map(IEndpointRouteBuilder server, ResultIndex index)
    {
        server.MapGet("/api/results", () => index.List())
            .WithName("ListResults").WithDescription("All results in the folder, the newest first.");
        server.MapGet("/api/tags", () => Tags(index))
            .WithName("ListTags").WithDescription("The tags of results in the history of the folder, by result ID.");
        server.MapGet("/files/{**path}", (string path, HttpContext context) => Serve(index, path, context))
            .WithName("ReadFile").WithDescription("A file of a result: its report, figures, tables and charts.");
    }

    private static Results<Ok<Dictionary<string, IReadOnlyList<string>>>, Conflict<Refusal>> Tags(ResultIndex index)
    {
        try
        {
            return TypedResults.Ok(ResultTags.Read(index));
        }
        catch (HistoryException problem)
        {
            return TypedResults.Conflict(new Refusal(problem.Message));
        }
    }

    private static Results<PhysicalFileHttpResult, NotFound> Serve(ResultIndex index, string path, HttpContext context)
    {
        if (index.Locate(path) is not { } file || !Types.TryGetValue(Path.GetExtension(file), out string? type))
            return TypedResults.NotFound();
        // A result may come from somebody else. Its scripts run, but cannot use the explorer in the user's name.
        context.Response.Headers.ContentSecurityPolicy = "sandbox allow-scripts allow-popups";
        return TypedResults.PhysicalFile(file, type);
    }
}
