using System.Globalization;
using Aurigraph.Runs;
using Aurigraph.Scenarios;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.AspNetCore.Routing;

namespace Aurigraph.History.Explorer.Runs;

/// <summary>Describes scenarios and their keys, and simulates them with changes.</summary>
internal static class RunEndpoints
{
    private const int ChangesMax = 200;

    public static void Map(IEndpointRouteBuilder server, ScenarioSource scenarios, RunQueue queue, LiveRuns live)
    {
        server.MapGet("/api/scenarios", scenarios.List)
            .WithName("ListScenarios").WithDescription("The scenarios of the catalog and of earlier runs.");
        server.MapGet("/api/scenarios/{**name}", (string name) => Keys(scenarios, name))
            .WithName("ReadScenario").WithDescription("The values of all keys of a scenario, by path.");
        server.MapGet("/api/schema", () => TypedResults.Text(ScenarioSchema.Generate(), "application/schema+json"))
            .WithName("ReadSchema").WithDescription("The JSON Schema of scenarios, with the description of each key.");
        server.MapGet("/api/runs", () => (IReadOnlyList<RunView>)[.. live.List(), .. queue.List()])
            .WithName("ListRuns").WithDescription("The live runs and studies in progress, and the runs that were requested here.");
        server.MapPost("/api/runs", (RunRequest request) => Start(scenarios, queue, request))
            .WithName("StartRun").WithDescription("Simulates a scenario with changes. Runs wait for each other.");
        server.MapGet("/api/runs/{id}", (string id, int? from) => View(queue, live, id, from ?? 0))
            .WithName("ReadRun").WithDescription("The state of a run, and its seconds from a number on.");
        server.MapDelete("/api/runs/{id:int}", (int id) => Cancel(queue, id))
            .WithName("CancelRun").WithDescription("Cancels a run that waits or goes on.");
    }

    private static Results<Ok<OrderedDictionary<string, string>>, NotFound> Keys(ScenarioSource scenarios, string name) =>
        scenarios.Read(name, []) is { IsValid: true } reading
            ? TypedResults.Ok(ScenarioValues.Of(reading.ResolvedYaml)) : TypedResults.NotFound();

    private static Results<Accepted<RunView>, BadRequest<InvalidRun>, JsonHttpResult<InvalidRun>> Start(
        ScenarioSource scenarios, RunQueue queue, RunRequest request)
    {
        IReadOnlyList<string> changes = request.Changes ?? [];
        if (string.IsNullOrWhiteSpace(request.Scenario) || changes.Count > ChangesMax || changes.Any(c => c is null))
            return TypedResults.BadRequest(new InvalidRun([$"`scenario` and at most {ChangesMax} `changes` were expected"]));
        ScenarioReading reading = scenarios.Read(request.Scenario, changes);
        if (!reading.IsValid)
            return TypedResults.BadRequest(new InvalidRun([.. reading.Errors.Select(e => e.ToString())]));
        if (queue.Add(new LoadedScenario(request.Scenario, changes, reading.Experiment, reading)) is not { } id)
        {
            return TypedResults.Json(new InvalidRun([$"{RunQueue.WaitingMax} runs are waiting already; cancel some, or try again later"]),
                statusCode: StatusCodes.Status503ServiceUnavailable);
        }
        return TypedResults.Accepted($"/api/runs/{id}", queue.View(id)!);
    }

    private static Results<NoContent, NotFound> Cancel(RunQueue queue, int id) =>
        queue.Cancel(id) ? TypedResults.NoContent() : TypedResults.NotFound();

    private static Results<Ok<RunView>, NotFound> View(RunQueue queue, LiveRuns live, string id, int from) =>
        (int.TryParse(id, NumberStyles.None, CultureInfo.InvariantCulture, out int number) ? queue.View(number, from) : live.View(id, from))
            is { } view ? TypedResults.Ok(view) : TypedResults.NotFound();
}

/// <summary>Why a run was not started.</summary>
/// <param name="Errors">Each names place, cause and remedy.</param>
internal sealed record InvalidRun(IReadOnlyList<string> Errors);
