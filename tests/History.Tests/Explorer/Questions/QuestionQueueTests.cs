using Aurigraph.History.Explorer.Questions;
using Aurigraph.History.Explorer.Results;
using Aurigraph.History.Explorer.Runs;
using Aurigraph.Scenarios.Tests;

namespace Aurigraph.History.Tests.Explorer.Questions;

public sealed class QuestionQueueTests : IDisposable
{
    private readonly TemporaryFolder _folder = new();

    /// <summary>The study of Option B takes a minute of a core, and the questions follow each other at once.</summary>
    [Fact]
    public async Task A_new_question_cancels_the_one_that_is_open()
    {
        var request = new QuestionRequest("option-b");
        PreparedQuestion question = new QuestionSource(_folder[""], new ResultIndex(_folder[""])).Prepare(request);
        await using var queue = new QuestionQueue();

        queue.Ask(request, question);
        int second = queue.Ask(request with { WhatIf = "" }, question).Id;

        Assert.Equal(RunState.Cancelled, queue.List()[0].State);
        Assert.True(queue.Cancel(second));
        Assert.False(queue.Cancel(second));
    }

    [Fact]
    public async Task Only_the_newest_questions_are_remembered()
    {
        await using var queue = new QuestionQueue();

        foreach (int number in Enumerable.Range(0, QuestionQueue.RememberedMax + 2))
            queue.Refuse(new QuestionRequest("quickstart", new string('x', number)), "no word");

        Assert.Equal(Enumerable.Range(3, QuestionQueue.RememberedMax), queue.List().Select(question => question.Id));
    }

    [Fact]
    public async Task A_question_that_is_asked_again_keeps_one_row()
    {
        await using var queue = new QuestionQueue();

        queue.Refuse(new QuestionRequest("quickstart", "x"), "no word");
        queue.Refuse(new QuestionRequest("quickstart", "x"), "no word");

        Assert.Equal(2, Assert.Single(queue.List()).Id);
    }

    public void Dispose() => _folder.Dispose();
}
