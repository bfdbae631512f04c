using System.Reflection;
using Aurigraph.Reports;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;

namespace Aurigraph.History.Explorer.Pages;

/// <summary>Serves the pages with their styles and scripts. They share styles and the chart library with the reports.</summary>
internal static class PageEndpoints
{
    private const string Policy = "default-src 'none'; script-src 'self'; style-src 'self' 'unsafe-inline'; connect-src 'self'; " +
        "font-src 'self'; img-src data:; base-uri 'none'; form-action 'none'";

    private static readonly Assembly Own = typeof(PageEndpoints).Assembly;
    private static readonly Assembly Reports = typeof(RunReport).Assembly;

    private static readonly (string Path, string Resource)[] Pages =
        [("/", "list.html"), ("/compare", "compare.html"), ("/new", "new.html"), ("/watch", "watch.html")];

    private static readonly (Assembly Assembly, string Resource)[] Assets =
    [
        (Reports, "page.css"), (Reports, "capacity.css"), (Reports, "uPlot.min.css"), (Reports, "uPlot.iife.min.js"),
        (Own, "explorer.css"), (Own, "explorer.js"), (Own, "list.js"), (Own, "compare.js"), (Own, "new.js"),
        (Own, "keys.js"), (Own, "answers.js"),
        (Own, "watch.js"), (Reports, "Inter-Regular.woff2"), (Reports, "Inter-Medium.woff2"), (Reports, "Inter-SemiBold.woff2"),
    ];

    public static void Map(IEndpointRouteBuilder server)
    {
        foreach ((string path, string resource) in Pages)
            Map(server, path, Own, resource, "text/html; charset=utf-8");
        foreach ((Assembly assembly, string resource) in Assets)
        {
            string type = Path.GetExtension(resource) switch { ".css" => "text/css", ".js" => "text/javascript", _ => "font/woff2" };
            Map(server, $"/assets/{resource}", assembly, resource, type);
        }
    }

    private static void Map(IEndpointRouteBuilder server, string path, Assembly assembly, string resource, string type)
    {
        byte[] content = Read(assembly, resource);
        server.MapGet(path, (HttpContext context) =>
        {
            context.Response.Headers.ContentSecurityPolicy = Policy;
            return TypedResults.Bytes(content, type);
        }).ExcludeFromDescription();
    }

    private static byte[] Read(Assembly assembly, string resource)
    {
        using Stream stream = assembly.GetManifestResourceStream(resource)
            ?? throw new InvalidOperationException($"{assembly.GetName().Name} lacks its resource {resource}.");
        using var bytes = new MemoryStream();
        stream.CopyTo(bytes);
        return bytes.ToArray();
    }
}
