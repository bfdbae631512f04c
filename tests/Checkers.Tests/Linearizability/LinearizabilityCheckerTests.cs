using Aurigraph.Checkers.Linearizability;
using Aurigraph.Checkers.Linearizability.Models;
using static Aurigraph.Checkers.Tests.Linearizability.RegisterOperations;

namespace Aurigraph.Checkers.Tests.Linearizability;

public class LinearizabilityCheckerTests
{
    [Fact]
    public void An_empty_history_is_linearizable() => Assert.Equal(Verdict.Linearizable, Check().Verdict);

    [Fact]
    public void A_register_is_unset_until_it_is_written()
    {
        Assert.Equal(Verdict.Linearizable, Check(Read(1, 2, null), Write(3, 4, 1), Read(5, 6, 1)).Verdict);
        Assert.Equal(Verdict.NotLinearizable, Check(Read(1, 2, 0)).Verdict);
    }

    [Fact]
    public void A_stale_read_is_found_with_what_it_should_have_been()
    {
        Violation violation = Violated(Write(1, 2, 1), Write(3, 4, 2), Read(5, 6, 1), Read(7, 8, 2));

        Assert.Equal(6, violation.Position);
        Assert.True(violation.IsShortest);
        Assert.Equal(Read(5, 6, 1), violation.Offender);
        Assert.Equal(["2"], violation.PossibleAnswers);
        Assert.True(violation.AnswersAreAll);
        Assert.Empty(violation.Concurrent);
    }

    [Theory]
    [InlineData(7, Verdict.Linearizable)]
    [InlineData(99, Verdict.NotLinearizable)]
    public void Many_pending_writes_that_nobody_reads_do_not_exhaust_the_search(long read, Verdict verdict)
    {
        IEnumerable<Operation<RegisterInput, RegisterAnswer>> pending = Enumerable.Range(1, 60).Select(n => PendingWrite(n, n));

        Assert.Equal(verdict, Check([.. pending, Write(61, 62, 0), Read(63, 64, 0), Read(65, 66, read)]).Verdict);
    }

    [Fact]
    public void A_lost_update_is_found()
    {
        Violation violation = Violated(Write(1, 2, 0), Cas(3, 5, 0, 1), Cas(4, 6, 0, 2));

        Assert.Equal(6, violation.Position);
        Assert.Equal(["fail (it held 1)"], violation.PossibleAnswers);
        Assert.Equal([Cas(3, 5, 0, 1)], violation.Concurrent);
    }

    [Fact]
    public void A_read_during_a_write_may_see_either_value_but_not_the_old_after_the_new()
    {
        Assert.Equal(Verdict.Linearizable, Check(Write(1, 2, 1), Write(3, 8, 2), Read(4, 5, 1), Read(6, 7, 2)).Verdict);
        Assert.Equal(7, Violated(Write(1, 2, 1), Write(3, 8, 2), Read(4, 5, 2), Read(6, 7, 1)).Position);
    }

    [Fact]
    public void Overlapping_operations_may_take_effect_in_any_order_that_explains_the_answers() =>
        Assert.Equal(Verdict.Linearizable, Check(Write(1, 10, 1), Write(2, 9, 2), Cas(3, 8, 2, 3), Read(4, 7, 3), Read(11, 12, 1)).Verdict);

    [Fact]
    public void A_pending_write_may_be_seen_later_or_never()
    {
        Assert.Equal(Verdict.Linearizable, Check(Write(1, 2, 1), PendingWrite(3, 2), Read(4, 5, 1), Read(6, 7, 2)).Verdict);
        Assert.Equal(Verdict.Linearizable, Check(Write(1, 2, 1), PendingWrite(3, 2), Read(4, 5, 1), Read(6, 7, 1)).Verdict);
    }

    [Fact]
    public void A_pending_write_takes_effect_once_and_not_before_it_was_invoked()
    {
        Assert.Equal(11, Violated(PendingWrite(1, 2), Read(2, 3, 2), Write(4, 5, 1), Read(6, 7, 1), Read(10, 11, 2)).Position);
        Assert.Equal(2, Violated(Read(1, 2, 2), PendingWrite(3, 2)).Position);
    }

    [Fact]
    public void Two_pending_writes_of_the_same_value_take_effect_twice() =>
        Assert.Equal(Verdict.Linearizable,
            Check(PendingWrite(1, 2), PendingWrite(2, 2), Read(3, 4, 2), Write(5, 6, 1), Read(7, 8, 1), Read(9, 10, 2)).Verdict);

    [Fact]
    public void A_pending_write_of_the_current_value_can_take_effect_later() =>
        Assert.Equal(Verdict.Linearizable,
            Check(Write(1, 2, 4), Write(3, 12, 4), Read(4, 5, 4), Write(6, 7, 2), Read(8, 9, 2), Read(10, 11, 4)).Verdict);

    [Fact]
    public void A_pending_cas_takes_effect_only_on_its_expected_value()
    {
        Assert.Equal(Verdict.Linearizable, Check(Write(1, 2, 1), PendingCas(3, 1, 2), Read(4, 5, 2)).Verdict);
        Assert.Equal(Verdict.NotLinearizable, Check(Write(1, 2, 1), PendingCas(3, 0, 2), Read(4, 5, 2)).Verdict);
    }

    [Fact]
    public void A_successful_cas_needs_its_expected_value()
    {
        Assert.Equal(Verdict.Linearizable, Check(Write(1, 2, 1), Cas(3, 4, 1, 2), Read(5, 6, 2)).Verdict);
        Assert.Equal(["fail (it held 1)"], Violated(Write(1, 2, 1), Cas(3, 4, 0, 2)).PossibleAnswers);
    }

    [Fact]
    public void A_failed_cas_has_no_effect_whatever_the_value_was() =>
        Assert.Equal(Verdict.Linearizable, Check(Write(1, 2, 1), FailedCas(3, 4, 1, 2), Read(5, 6, 1)).Verdict);

    [Fact]
    public void A_read_of_a_failed_write_is_a_violation()
    {
        Violation violation = Violated(Write(1, 2, 1), FailedWrite(3, 6, 2), Read(4, 5, 2), Read(7, 8, 1));

        Assert.Equal(6, violation.Position);
        Assert.Equal(FailedWrite(3, 6, 2), violation.Offender);
        Assert.Empty(violation.PossibleAnswers);
    }

    [Fact]
    public void The_earliest_violation_of_all_keys_is_reported()
    {
        Operation<KeyValueInput, KeyValueAnswer> Get(string key, long from, long to, string text) =>
            Operation<KeyValueInput, KeyValueAnswer>.Completed("p", key, from, to, KeyValueInput.Get, KeyValueAnswer.Got(text));
        LinearizabilityResult result = LinearizabilityChecker.Check(KeyValue.Model,
            [Get("a", 1, 8, "x"), Get("b", 2, 5, "y"), Get("c", 3, 6, "z"), Get("d", 4, 7, "")], SearchBudget.Default);

        Assert.Equal(5, result.Violation!.Position);
        Assert.Equal("b", result.Violation.Offender.Key);
        Assert.Empty(result.Violation.Concurrent);
    }

    [Fact]
    public void Crashed_writes_do_not_exhaust_the_search_whether_or_not_their_values_were_read()
    {
        IEnumerable<Operation<RegisterInput, RegisterAnswer>> unseen = Enumerable.Range(0, 200).Select(i => PendingWrite(10 + i, 100 + i));
        IEnumerable<Operation<RegisterInput, RegisterAnswer>> seen =
            Enumerable.Range(0, 200).SelectMany(i =>
                new[] { Write(1_000 + (2 * i), 1_001 + (2 * i), i % 5), PendingCas(2_000 + i, i % 5, i % 7) });
        LinearizabilityResult result = LinearizabilityChecker.Check(
            Register.Model, [Write(1, 2, 1), .. unseen, .. seen, Write(3_000, 3_001, 7), Read(3_002, 3_003, 8)], SearchBudget.Default);

        Assert.Equal((Verdict.NotLinearizable, 3_003), (result.Verdict, result.Violation?.Position));
    }

    [Fact]
    public void A_search_that_exhausts_its_budget_returns_undecided()
    {
        Operation<RegisterInput, RegisterAnswer>[] writes = [.. Enumerable.Range(1, 12).Select(i => Write(i, 100 + i, i))];
        var budget = new SearchBudget(100, 1 << 20);

        Assert.Equal(Verdict.Undecided, LinearizabilityChecker.Check(Register.Model, [.. writes, Read(200, 201, 99)], budget).Verdict);
        Assert.Equal(Verdict.Linearizable, LinearizabilityChecker.Check(Register.Model, [.. writes, Read(200, 201, 12)], budget).Verdict);
        Assert.Equal(Verdict.NotLinearizable,
            LinearizabilityChecker.Check(Register.Model, [.. writes, Read(200, 201, 99)], SearchBudget.Default).Verdict);
    }

    [Fact]
    public void Memory_counts_against_the_budget()
    {
        Operation<RegisterInput, RegisterAnswer>[] writes = [.. Enumerable.Range(1, 12).Select(i => Write(i, 100 + i, i))];

        Assert.Equal(Verdict.Undecided,
            LinearizabilityChecker.Check(Register.Model, [.. writes, Read(200, 201, 99)], new SearchBudget(long.MaxValue, 10_000)).Verdict);
    }

    [Fact]
    public void A_violation_found_while_another_key_is_undecided_is_not_called_the_shortest()
    {
        Operation<RegisterInput, RegisterAnswer> On(string key, Operation<RegisterInput, RegisterAnswer> o) =>
            Operation<RegisterInput, RegisterAnswer>.Completed(o.Process, key, o.Invoked, o.Returned!.Value, o.Input, o.Output);
        Operation<RegisterInput, RegisterAnswer>[] hard =
            [.. Enumerable.Range(1, 12).Select(i => Write(i, 100 + i, i)), Read(200, 201, 99)];
        LinearizabilityResult result = LinearizabilityChecker.Check(Register.Model,
            [.. hard.Select(o => On("hard", o)), On("easy", Read(300, 301, 5))], new SearchBudget(100, 1 << 20));

        Assert.Equal(Verdict.NotLinearizable, result.Verdict);
        Assert.Equal(301, result.Violation!.Position);
        Assert.False(result.Violation.IsShortest);
    }

    [Fact]
    public void Memory_use_depends_on_the_concurrency_of_a_history_and_not_on_its_length()
    {
        Operation<RegisterInput, RegisterAnswer>[] operations =
            [.. Enumerable.Range(0, 20_000).Select(i => Write(1 + (4L * i), 7 + (4L * i) + (i % 2), i % 3))];
        LinearizabilityResult result = LinearizabilityChecker.Check(Register.Model, operations, new SearchBudget(30_000, 4 << 20));

        Assert.Equal(Verdict.Linearizable, result.Verdict);
    }

    [Fact]
    public void Events_that_share_a_position_are_refused() =>
        Assert.Contains("position 2", Assert.Throws<ArgumentException>(() => Check(Read(1, 2, null), Read(2, 3, null))).Message,
            StringComparison.Ordinal);

    [Fact]
    public void An_operation_cannot_return_before_it_was_invoked() =>
        Assert.Throws<ArgumentOutOfRangeException>(() => Read(2, 2, null));

    [Theory]
    [InlineData(0, 1)]
    [InlineData(1, 0)]
    public void A_budget_of_zero_is_refused(long states, long bytes) =>
        Assert.Throws<ArgumentOutOfRangeException>(() => new SearchBudget(states, bytes));

    private static Violation Violated(params Operation<RegisterInput, RegisterAnswer>[] operations)
    {
        LinearizabilityResult result = Check(operations);
        Assert.Equal(Verdict.NotLinearizable, result.Verdict);
        return result.Violation!;
    }
}
