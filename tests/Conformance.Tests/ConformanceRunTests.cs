using System.Text.Json;
using Aurigraph.Conformance.Comparison;
using Aurigraph.Conformance.Reports;
using Aurigraph.Conformance.Transcripts;

namespace Aurigraph.Conformance.Tests;

public sealed class ConformanceRunTests
{
    private const string Lying = """
        log-level none
        ----
        ok

        # Two nodes.
        add-nodes 2 voters=(1,2) index=3
        ----
        ok

        campaign 1
        ----
        ok

        log-level debug
        ----
        ok

        raft-state
        ----
        1: StateLeader (Voter) Term:1 Lead:1
        2: StateFollower (Voter) Term:0 Lead:0

        process-ready 1
        ----
        1->2 MsgVote Term:1 Log:1/4

        propose 2 text
        ----
        ok
        """;

    [Fact]
    public void Differences_are_reported_by_level_and_line()
    {
        FileOutcome outcome = ConformanceRun.Of("lying.txt", TranscriptReader.Read(Lying));
        Assert.True(outcome.Differs);
        Assert.Equal(new LevelTotals(4, 5, 0), outcome.Totals(Level.Pure));
        Assert.Equal(new LevelTotals(0, 1, 0), outcome.Totals(Level.State));
        Assert.Equal(new LevelTotals(0, 1, 0), outcome.Totals(Level.Messages));
        Assert.Equal(
            [
                "lying.txt: differs; pure 4/5, state 0/1, messages 0/1",
                "lying.txt:18: raft-state: differs (state)",
                "    -1: StateLeader (Voter) Term:1 Lead:1",
                "    +1: StateCandidate (Voter) Term:1 Lead:0",
                "     2: StateFollower (Voter) Term:0 Lead:0",
                "lying.txt:23: process-ready 1: differs (messages)",
                "    -1->2 MsgVote Term:1 Log:1/4",
                "    +1->2 MsgVote Term:1 Log:1/3",
                "lying.txt:27: propose 2 text: differs (pure)",
                "    -(no error)",
                "    +the proposal was dropped: NotLeader",
            ],
            TextReport.Lines(outcome));
        Assert.Equal("0 of 1 file passes; pure 4/5, state 0/1, messages 0/1", TextReport.Summary([outcome]));
    }

    [Fact]
    public void A_rewritten_transcript_keeps_correct_answers_and_passes()
    {
        Transcript transcript = TranscriptReader.Read(Lying);
        string rewritten = ConformanceRun.Rewritten(transcript, ConformanceRun.Of("lying.txt", transcript));
        Assert.Contains("# Two nodes.\nadd-nodes 2 voters=(1,2) index=3\n----\nok\n", rewritten, StringComparison.Ordinal);
        Transcript again = TranscriptReader.Read(rewritten);
        FileOutcome outcome = ConformanceRun.Of("lying.txt", again);
        Assert.True(outcome.Passes);
        Assert.Equal(rewritten, ConformanceRun.Rewritten(again, outcome));
    }

    [Fact]
    public void An_unsupported_directive_is_reported_and_dependent_ones_are_not_judged()
    {
        FileOutcome outcome = ConformanceRun.Of("new.txt", TranscriptReader.Read(
            "add-nodes 1 voters=(1) index=3 haste=9\n----\nok\n\ncampaign 1\n----\nok\n\nvote cfg=(1) votes=(y)\n----\nVoteWon\n"));
        Assert.Equal([Verdict.Unsupported, Verdict.Unsupported, Verdict.Pass], outcome.Directives.Select(d => d.Verdict));
        Assert.False(outcome.Passes);
        Assert.False(outcome.Differs);
        Assert.Contains("new.txt:1: add-nodes 1 voters=1 index=3 haste=9: unsupported (pure)", TextReport.Lines(outcome));
        Assert.Contains("    the state is unknown since line 1, which is not supported", TextReport.Lines(outcome));
    }

    [Fact]
    public void A_count_limits_the_messages_that_a_directive_delivers_to_each_receiver()
    {
        const string Start = """
            log-level none
            ----

            add-nodes 3 voters=(1,2,3) index=4
            ----

            campaign 1
            ----

            stabilize
            ----

            propose 1 p
            ----

            propose 1 q
            ----

            propose 1 r
            ----

            process-ready 1
            ----

            log-level info
            ----


            """;
        string[] logs = [.. new[] { 1, 2, 3, 9 }.Select(count => LastAnswer(
            $"{Start}deliver-msgs 3 count={count}\n----\n\nraft-log 3\n----\n"))];
        Assert.Equal(["p", "p q", "p q r", "p q r"],
            logs.Select(log => string.Join(' ', log.Split('"').Where(t => t is "p" or "q" or "r"))));
        TranscriptException fault = Assert.Throws<TranscriptException>(() => LastAnswer($"{Start}deliver-msgs 3 count=0\n----\n"));
        Assert.Equal("`count` must be a whole number above 0", fault.Message);
    }

    [Fact]
    public void Fields_that_the_core_lacks_are_ignored_with_a_note()
    {
        FileOutcome outcome = ConformanceRun.Of("other.txt", TranscriptReader.Read("""
            add-nodes 1 voters=(1) index=3
            ----

            raft-state
            ----
            1: StateFollower (Voter) Term:0 Lead:0 LeadEpoch:7

            simple
            v1
            ----
            voters=(1)
            1: StateProbe match=0 next=1 sentCommit=0 matchCommit=0
            """));
        Assert.True(outcome.Passes);
        Assert.Equal(
            [
                "other.txt: pass; pure 2/2, state 1/1",
                "other.txt: note: these fields are ignored, since the core has none: LeadEpoch, sentCommit, matchCommit",
            ],
            TextReport.Lines(outcome));
        Assert.Contains("\"ignoredFields\"", JsonReport.Of([outcome]), StringComparison.Ordinal);
    }

    [Fact]
    public void The_first_members_may_be_numbered_from_zero()
    {
        Transcript old = TranscriptReader.Read("""
            simple
            v1
            ----
            voters=(1)
            1: StateProbe match=0 next=0

            simple
            l2
            ----
            voters=(1) learners=(2)
            1: StateProbe match=0 next=0
            2: StateProbe match=0 next=1 learner
            """);
        Assert.True(ConformanceRun.Of("old.txt", old, countsFromZero: true).Passes);
        Assert.True(ConformanceRun.Of("old.txt", old).Differs);
    }

    [Fact]
    public void The_JSON_report_has_totals_by_level_and_the_failures()
    {
        using var json = System.Text.Json.JsonDocument.Parse(JsonReport.Of([ConformanceRun.Of("lying.txt", TranscriptReader.Read(Lying))]));
        JsonElement file = json.RootElement[0];
        Assert.Equal("lying.txt", file.GetProperty("file").GetString());
        Assert.Equal((4, 5, 0), Totals(file, "pure"));
        Assert.Equal((0, 1, 0), Totals(file, "state"));
        Assert.Equal((0, 1, 0), Totals(file, "messages"));
        Assert.Equal([18, 23, 27], file.GetProperty("failures").EnumerateArray().Select(f => f.GetProperty("line").GetInt32()));

        static (int, int, int) Totals(System.Text.Json.JsonElement file, string level)
        {
            JsonElement totals = file.GetProperty("levels").GetProperty(level);
            return (totals.GetProperty("pass").GetInt32(), totals.GetProperty("total").GetInt32(),
                totals.GetProperty("unsupported").GetInt32());
        }
    }

    private static string LastAnswer(string transcript) =>
        string.Join('\n', ConformanceRun.Of("", TranscriptReader.Read(transcript)).Directives[^1].Answer.Lines);
}
