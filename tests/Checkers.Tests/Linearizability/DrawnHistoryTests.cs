using Aurigraph.Checkers.Linearizability;
using Aurigraph.Checkers.Linearizability.Models;
using CsCheck;

namespace Aurigraph.Checkers.Tests.Linearizability;

public class DrawnHistoryTests
{
    private const int Histories = 20_000;

    [Fact]
    [Trait("Category", "property")]
    public void Histories_of_one_register_are_linearizable_and_the_order_found_proves_it() =>
        RandomHistories.OfOneRegister.Sample(history =>
        {
            LinearizabilityResult result = LinearizabilityChecker.Check(Register.Model, history, SearchBudget.Default);
            Assert.Equal(Verdict.Linearizable, result.Verdict);
            ProvenBy(Register.Model, history, result);
        }, iter: 2_000);

    [Fact]
    [Trait("Category", "property")]
    public void On_registers_the_verdict_matches_an_exhaustive_search() => AgreesWithEveryOrder(Register.Model, RandomHistories.OfRegister);

    [Fact]
    [Trait("Category", "slow")]
    [Trait("Category", "property")]
    public void On_keys_the_verdict_matches_an_exhaustive_search_over_all_keys_together() =>
        AgreesWithEveryOrder(KeyValue.Model, RandomHistories.OfKeys);

    [Fact]
    [Trait("Category", "slow")]
    [Trait("Category", "property")]
    public void On_lists_the_verdict_matches_an_exhaustive_search() => AgreesWithEveryOrder(AppendList.Model, RandomHistories.OfList);

    [Fact]
    [Trait("Category", "slow")]
    [Trait("Category", "property")]
    public void On_sets_the_verdict_matches_an_exhaustive_search() => AgreesWithEveryOrder(GrowingSet.Model, RandomHistories.OfSet);

    [Fact]
    [Trait("Category", "property")]
    public void On_locks_the_verdict_matches_an_exhaustive_search() => AgreesWithEveryOrder(ExclusiveLock.Model, RandomHistories.OfLock);

    [Fact]
    [Trait("Category", "property")]
    public void The_offending_prefix_is_not_linearizable_and_one_event_less_is() =>
        RandomHistories.OfRegister.Sample(history =>
        {
            if (LinearizabilityChecker.Check(Register.Model, history, SearchBudget.Default).Violation is not { } violation)
                return;
            Assert.True(violation.IsShortest);
            Assert.False(BruteForceCheck.Explains(Register.Model, BruteForceCheck.UpTo(history, violation.Position)));
            Assert.True(BruteForceCheck.Explains(Register.Model, BruteForceCheck.UpTo(history, violation.Position - 1)));
        }, iter: Histories);

    [Fact]
    [Trait("Category", "property")]
    public void The_possible_answers_are_all_that_would_make_the_prefix_linearizable() =>
        RandomHistories.OfRegister.Sample(history =>
        {
            if (LinearizabilityChecker.Check(Register.Model, history, SearchBudget.Default).Violation
                is not { Offender.Outcome: OperationOutcome.Completed } violation)
                return;
            var offender = (Operation<RegisterInput, RegisterAnswer>)violation.Offender;
            IEnumerable<RegisterValue> values = [RegisterValue.Unset, .. Enumerable.Range(0, 3).Select(v => new RegisterValue(v))];
            IEnumerable<RegisterAnswer> answers = offender.Input.Function == RegisterFunction.Read ? values.Select(RegisterAnswer.Read)
                : values.Select(RegisterAnswer.Refused);
            IEnumerable<string> possible = answers.Where(answer => BruteForceCheck.Explains(Register.Model,
                [.. BruteForceCheck.UpTo(history, violation.Position).Where(o => o != offender), Operation<RegisterInput, RegisterAnswer>
                    .Completed(offender.Process, null, offender.Invoked, violation.Position, offender.Input, answer)]))
                .Select(a => a.ToString());
            Assert.Equal(possible.Order(StringComparer.Ordinal), violation.PossibleAnswers);
            Assert.True(violation.AnswersAreAll);
        }, iter: Histories);

    [Fact]
    [Trait("Category", "property")]
    public void The_order_of_the_input_does_not_matter() =>
        Gen.Select(RandomHistories.OfKeys, Gen.Int[0, 20]).Sample((history, shift) =>
        {
            LinearizabilityResult straight = LinearizabilityChecker.Check(KeyValue.Model, history, SearchBudget.Default);
            LinearizabilityResult shifted = LinearizabilityChecker.Check(KeyValue.Model,
                [.. history.Skip(shift % (history.Length + 1)), .. history.Take(shift % (history.Length + 1))], SearchBudget.Default);
            Assert.Equal((straight.Verdict, straight.States, straight.Violation?.Position),
                (shifted.Verdict, shifted.States, shifted.Violation?.Position));
        }, iter: 1_000);

    [Fact]
    [Trait("Category", "property")]
    public void A_small_budget_may_leave_a_verdict_open_but_never_reverses_it()
    {
        int open = 0;
        RandomHistories.OfRegister.Sample(history =>
        {
            Verdict verdict = LinearizabilityChecker.Check(Register.Model, history, SearchBudget.Default).Verdict;
            LinearizabilityResult hasty = LinearizabilityChecker.Check(Register.Model, history, new SearchBudget(2, long.MaxValue));
            if (hasty.Verdict == Verdict.Undecided)
                Interlocked.Increment(ref open);
            else
                Assert.Equal(verdict, hasty.Verdict);
            if (hasty.Violation is { IsShortest: true } violation)
                Assert.True(BruteForceCheck.Explains(Register.Model, BruteForceCheck.UpTo(history, violation.Position - 1)));
        }, iter: Histories);
        Assert.True(open > 0);
    }

    private static void AgreesWithEveryOrder<TState, TInput, TOutput>(ISequentialModel<TState, TInput, TOutput> model,
        Gen<Operation<TInput, TOutput>[]> histories)
        where TState : notnull
        where TInput : notnull
        where TOutput : notnull
    {
        int linearizable = 0;
        int not = 0;
        histories.Sample(history =>
        {
            LinearizabilityResult result = LinearizabilityChecker.Check(model, history, SearchBudget.Default);
            Assert.Equal(BruteForceCheck.Explains(model, history) ? Verdict.Linearizable : Verdict.NotLinearizable, result.Verdict);
            if (result.Verdict == Verdict.Linearizable)
            {
                Interlocked.Increment(ref linearizable);
                ProvenBy(model, history, result);
            }
            else
            {
                Interlocked.Increment(ref not);
            }
        }, iter: Histories);
        Assert.True(linearizable > Histories / 20, $"{linearizable} of {Histories} were linearizable");
        Assert.True(not > Histories / 20, $"{not} of {Histories} were not linearizable");
    }

    private static void ProvenBy<TState, TInput, TOutput>(ISequentialModel<TState, TInput, TOutput> model,
        IReadOnlyList<Operation<TInput, TOutput>> history, LinearizabilityResult result)
        where TState : notnull
        where TInput : notnull
        where TOutput : notnull
    {
        Assert.All(result.Linearizations, l => Assert.True(BruteForceCheck.Agrees(model, [.. l.Cast<Operation<TInput, TOutput>>()])));
        IReadOnlyList<Operation> proven = [.. result.Linearizations.SelectMany(l => l)];
        Assert.Equal(proven.Count, proven.Distinct().Count());
        Assert.All(history, o => Assert.True(o.Outcome == OperationOutcome.Unknown
            || o.Outcome == OperationOutcome.Completed == proven.Contains(o)));
    }
}
