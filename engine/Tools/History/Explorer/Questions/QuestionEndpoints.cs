using Aurigraph.History.Explorer.Access;
using Aurigraph.Studies.Capacity.Questions;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.AspNetCore.Routing;

namespace Aurigraph.History.Explorer.Questions;

/// <summary>Takes what-if questions, and serves their answers.</summary>
internal static class QuestionEndpoints
{
    /// <summary>Most characters of each text of a question.</summary>
    public const int TextLengthMax = 4_000;

    public static void Map(IEndpointRouteBuilder server, QuestionSource source, QuestionQueue queue)
    {
        server.MapGet("/api/controls/{**name}", (string name) => Controls(source, name))
            .WithName("ReadControls").WithDescription("The usual words of questions, with the values that a scenario has and could have.");
        server.MapGet("/api/questions", (int? after) => queue.List().Where(question => question.Id > (after ?? 0)))
            .WithName("ListQuestions").WithDescription("The remembered questions after a number, with their answers.");
        server.MapPost("/api/questions", (QuestionRequest request) => Ask(source, queue, request))
            .WithName("AskQuestion").WithDescription("Returns the calculated bound, and starts to simulate. Cancels the last question.");
        server.MapDelete("/api/questions/{id:int}", (int id) => Cancel(queue, id))
            .WithName("CancelQuestion").WithDescription("Cancels a question that waits or runs.");
        server.MapGet("/api/questions/{id:int}/scenario.yaml", (int id) => Scenario(queue, id))
            .WithName("ReadQuestionScenario").WithDescription("The scenario with the changes of a question.");
    }

    private static Results<Ok<IReadOnlyList<QuestionControl>>, NotFound<Refusal>> Controls(QuestionSource source, string name)
    {
        try
        {
            return TypedResults.Ok(source.Controls(name));
        }
        catch (QuestionException problem)
        {
            return TypedResults.NotFound(new Refusal(problem.Message));
        }
    }

    private static Results<Ok<QuestionView>, BadRequest<Refusal>> Ask(QuestionSource source, QuestionQueue queue, QuestionRequest request)
    {
        string?[] texts = [request.Scenario, request.WhatIf, request.ServiceLevel];
        if (string.IsNullOrWhiteSpace(request.Scenario) || texts.Any(text => text?.Length > TextLengthMax))
            return TypedResults.BadRequest(new Refusal($"`scenario` was expected, and no text of more than {TextLengthMax} characters."));
        try
        {
            return TypedResults.Ok(queue.Ask(request, source.Prepare(request)));
        }
        catch (QuestionException problem)
        {
            return TypedResults.Ok(queue.Refuse(request, problem.Message));
        }
    }

    private static Results<NoContent, NotFound> Cancel(QuestionQueue queue, int id) =>
        queue.Cancel(id) ? TypedResults.NoContent() : TypedResults.NotFound();

    private static Results<ContentHttpResult, NotFound> Scenario(QuestionQueue queue, int id) =>
        queue.ScenarioOf(id) is { } text ? TypedResults.Text(text, "text/plain; charset=utf-8") : TypedResults.NotFound();
}
