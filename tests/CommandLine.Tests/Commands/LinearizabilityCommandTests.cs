using System.Text.Json;
using Aurigraph.CommandLine.Tests.Running;
using Aurigraph.Runs.Tests;

namespace Aurigraph.CommandLine.Tests.Commands;

public sealed class LinearizabilityCommandTests : IDisposable
{
    private const string Good = """
        INFO  jepsen.util - 0	:invoke	:write	1
        INFO  jepsen.util - 0	:ok	:write	1
        INFO  jepsen.util - 1	:invoke	:read	nil
        INFO  jepsen.util - 1	:ok	:read	1

        """;

    private const string Bad = """
        INFO  jepsen.util - 0	:invoke	:write	1
        INFO  jepsen.util - 0	:ok	:write	1
        INFO  jepsen.util - 2	:invoke	:write	3
        INFO  jepsen.util - 1	:invoke	:read	nil
        INFO  jepsen.util - 1	:ok	:read	2
        INFO  jepsen.util - 2	:info	:write	:timed-out
        INFO  jepsen.util - 3	:invoke	:read	nil
        INFO  jepsen.util - 3	:ok	:read	3

        """;

    private const string BadKey = """
        {:process 0, :type :invoke, :f :append, :key "k", :value "a"}
        {:process 0, :type :ok, :f :append, :key "k", :value "a"}
        {:process 0, :type :invoke, :f :get, :key "k", :value nil}
        {:process 0, :type :ok, :f :get, :key "k", :value ""}

        """;

    private readonly ScenarioFolder _folder = ScenarioFolder.With("good.log", Good);

    public LinearizabilityCommandTests()
    {
        File.WriteAllText(_folder["bad.log"], Bad);
        File.WriteAllText(_folder["bad-key.edn"], BadKey);
    }

    [Theory]
    [InlineData("utf-16")]
    [InlineData("utf-16BE")]
    public async Task A_history_in_UTF_16_is_read(string encoding)
    {
        File.WriteAllText(_folder["wide.log"], Bad, System.Text.Encoding.GetEncoding(encoding));
        (await _folder.RunAsync("linearizability", "wide.log")).Exits(4);
    }

    [Theory]
    [InlineData(2)]
    [InlineData(0, "--keys", "values")]
    [InlineData(4, "--keys", "none")]
    public async Task The_option_keys_settles_whether_pairs_are_keys_with_values(int exit, params string[] options)
    {
        File.WriteAllText(_folder["pairs.log"], """
            0 :invoke :write [1 5]
            0 :ok :write [1 5]
            0 :invoke :write [2 6]
            0 :ok :write [2 6]
            0 :invoke :read nil
            0 :ok :read [1 5]
            """);
        (await _folder.RunAsync(["linearizability", "pairs.log", .. options])).Exits(exit);
    }

    [Fact]
    public async Task A_linearizable_history_exits_0_with_the_verdict_on_the_first_line()
    {
        CommandOutcome outcome = (await _folder.RunAsync("linearizability", "good.log")).Exits(0);

        Assert.Equal(["linearizable", "good.log: linearizable", "  2 operations of 2 processes, register"], outcome.OutputLines);
        Assert.Empty(outcome.Error);
    }

    [Fact]
    public async Task A_violation_exits_4_and_shows_the_position_the_possible_values_and_concurrent_operations()
    {
        CommandOutcome outcome = (await _folder.RunAsync("linearizability", "bad.log")).Exits(4);

        Assert.Equal(
            [
                "not linearizable",
                "bad.log: not linearizable",
                "  4 operations of 4 processes, register",
                "  the history up to line 5 cannot be explained; without that event, it can",
                "  line 5: INFO  jepsen.util - 1 :ok :read 2",
                "  process 1, line 4 to line 5: read was answered 2; possible answers were 1, 3",
                "  concurrent with it, in order of invocation:",
                "    process 2, line 3: write 3, never returned",
                "  nobody wrote 2, which was read; the first value was taken to be nil: if it was another, name it with --initial VALUE",
            ],
            outcome.OutputLines);
        Assert.Empty(outcome.Error);
    }

    [Fact]
    public async Task A_violation_in_a_key_value_history_names_the_key()
    {
        CommandOutcome outcome = (await _folder.RunAsync("linearizability", "bad-key.edn")).Exits(4);

        Assert.Contains("  key \"k\"\n", outcome.Output, StringComparison.Ordinal);
        Assert.Contains("  process 0, line 3 to line 4: get was answered \"\"; the only possible answer was \"a\"\n", outcome.Output,
            StringComparison.Ordinal);
        Assert.Contains("  no operation was concurrent with it\n", outcome.Output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Several_histories_are_reported_by_name_and_the_worst_sets_the_exit_code()
    {
        CommandOutcome outcome = (await _folder.RunAsync("linearizability", "good.log", "bad.log", "./good.log")).Exits(4);

        Assert.Equal(["good.log: linearizable", "bad.log: not linearizable"], outcome.OutputLines.Where(l => l[0] != ' '));
    }

    [Fact]
    public async Task A_history_that_would_take_too_long_is_undecided_and_exits_3()
    {
        CommandOutcome outcome = (await _folder.RunAsync("linearizability", "bad.log", "--states", "1")).Exits(3);

        Assert.Equal(["undecided", "bad.log: undecided"], outcome.OutputLines.Take(2));
        Assert.Contains("allow more with --states", outcome.Output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_search_that_uses_up_its_memory_names_the_option_that_allows_more()
    {
        string[] unseen = [.. Enumerable.Range(0, 40_000).SelectMany(i => new[] { $"{i} :invoke :write {i}", $"{i} :ok :write {i}" })];
        File.WriteAllLines(_folder["long.log"], unseen);

        Assert.Contains("its memory was used up: allow more with --memory",
            (await _folder.RunAsync("linearizability", "long.log", "--memory", "1")).Exits(3).Output, StringComparison.Ordinal);
        (await _folder.RunAsync("linearizability", "long.log")).Exits(0);
    }

    [Fact]
    public async Task The_first_value_and_the_model_can_be_given()
    {
        File.WriteAllText(_folder["zero.log"], "0 :invoke :read nil\n0 :ok :read 0\n");

        Assert.Contains("the first value was taken to be nil",
            (await _folder.RunAsync("linearizability", "zero.log")).Exits(4).Output, StringComparison.Ordinal);
        Assert.Contains("cas-register",
            (await _folder.RunAsync("linearizability", "zero.log", "--initial", "0", "--model", "cas-register")).Exits(0).Output,
            StringComparison.Ordinal);
    }

    [Fact]
    public async Task With_JSON_the_output_is_a_single_document()
    {
        CommandOutcome outcome = (await _folder.RunAsync("linearizability", "--json", "good.log", "bad.log")).Exits(4);

        JsonElement document = JsonDocument.Parse(outcome.Output).RootElement;
        Assert.Equal("aurigraph.sim/linearizability/1", document.GetProperty("schema").GetString());
        JsonElement good = document.GetProperty("files")[0];
        Assert.Equal(("good.log", "linearizable", JsonValueKind.Null),
            (good.GetProperty("file").GetString(), good.GetProperty("verdict").GetString(), good.GetProperty("violation").ValueKind));
        JsonElement bad = document.GetProperty("files")[1];
        JsonElement violation = bad.GetProperty("violation");
        Assert.Equal(("not linearizable", 5, true), (bad.GetProperty("verdict").GetString(), violation.GetProperty("lines").GetInt32(),
            violation.GetProperty("isShortest").GetBoolean()));
        Assert.Equal(["1", "3"], violation.GetProperty("possibleAnswers").EnumerateArray().Select(a => a.GetString()));
        Assert.Equal(3, Assert.Single(violation.GetProperty("concurrent").EnumerateArray()).GetProperty("invokedLine").GetInt32());
    }

    [Fact]
    public async Task All_errors_of_a_file_are_reported_with_their_lines_and_it_is_not_checked()
    {
        File.WriteAllText(_folder["faulty.log"], Good + "nonsense\nINFO  jepsen.util - 7\t:ok\t:read\t1\n");
        CommandOutcome outcome = (await _folder.RunAsync("linearizability", "faulty.log")).Exits(2);

        Assert.Empty(outcome.Output);
        Assert.StartsWith("faulty.log:5:1: the line is no entry of the log; expected `PROCESS", outcome.ErrorLines[0],
            StringComparison.Ordinal);
        Assert.StartsWith("faulty.log:6:1: process 7 completes `read 1`, but has no operation pending", outcome.ErrorLines[1],
            StringComparison.Ordinal);
        Assert.Equal("2 errors; faulty.log was not judged.", outcome.ErrorLines[2]);
    }

    [Theory]
    [InlineData("nowhere.log", "nowhere.log: the file does not exist; ")]
    [InlineData(".", ".: this is a directory; ")]
    [InlineData("empty.log", "empty.log: there is no operation in it; ")]
    [InlineData("latin.log", "latin.log:2:1: the line is not UTF-8; ")]
    [InlineData("mixed.log", "mixed.log:5:1: events in maps follow lines of a log; ")]
    public async Task An_invalid_history_exits_2_with_reason_and_remedy(string file, string told)
    {
        File.WriteAllText(_folder["empty.log"], "");
        File.WriteAllBytes(_folder["latin.log"], [.. "INFO  jepsen.core - a\n"u8, 0xE9, .. "\n"u8]);
        File.WriteAllText(_folder["mixed.log"], Good + BadKey);
        CommandOutcome outcome = (await _folder.RunAsync("linearizability", file)).Exits(2);

        Assert.Empty(outcome.Output);
        Assert.StartsWith(told, outcome.Error, StringComparison.Ordinal);
        Assert.Equal($"1 error; {file} was not judged.", outcome.ErrorLines[^1]);
    }

    [Fact]
    public async Task An_unreadable_file_does_not_prevent_the_check_of_the_others()
    {
        Assert.Contains("good.log: linearizable\n", (await _folder.RunAsync("linearizability", "nowhere.log", "good.log")).Exits(2).Output,
            StringComparison.Ordinal);
        Assert.Contains("bad.log: not linearizable\n",
            (await _folder.RunAsync("linearizability", "nowhere.log", "bad.log")).Exits(4).Output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task History_text_cannot_control_the_terminal()
    {
        File.WriteAllText(_folder["steer.edn"], BadKey.Replace("\"k\"", "\"\\u001b[31m\"", StringComparison.Ordinal));
        CommandOutcome outcome = (await _folder.RunAsync("linearizability", "steer.edn")).Exits(4);

        Assert.DoesNotContain(outcome.Output.Replace("\n", "", StringComparison.Ordinal), char.IsControl);
    }

    [Theory]
    [InlineData("--states 0: a whole number of at least 1 was expected, for example --states 2000000.", "good.log", "--states", "0")]
    [InlineData("--states many: a whole number of at least 1 was expected, for example --states 2000000.", "good.log", "--states", "many")]
    [InlineData("--memory 0: a whole number of at least 1 was expected, for example --memory 256.", "good.log", "--memory", "0")]
    [InlineData("--initial [1: a value in EDN was expected, for example --initial 0.", "good.log", "--initial", "[1")]
    [InlineData("FILE: the name of a history was expected and an empty one was given.", "")]
    [InlineData("Required argument 'FILE' missing for command: 'linearizability'.")]
    public async Task An_invalid_command_line_exits_2_with_a_reason(string reason, params string[] arguments)
    {
        CommandOutcome outcome = (await _folder.RunAsync(["linearizability", .. arguments])).Exits(2);

        Assert.Empty(outcome.Output);
        Assert.Equal($"aurigraph-sim: {reason}", outcome.ErrorLines[0]);
    }

    public void Dispose() => _folder.Dispose();
}
