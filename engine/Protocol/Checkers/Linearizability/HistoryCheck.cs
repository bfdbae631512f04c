namespace Aurigraph.Checkers.Linearizability;

/// <summary>One check in progress. It takes the history key by key and keeps the earliest violation.</summary>
internal sealed class HistoryCheck<TState, TInput, TOutput>(ISequentialModel<TState, TInput, TOutput> model, SearchBudget budget)
    where TState : notnull
    where TInput : notnull
    where TOutput : notnull
{
    // The order found for each linearizable key so far.
    private readonly List<IReadOnlyList<Operation>> _linearizations = [];

    // The violation that ends earliest; null if none was found.
    private Prefix? _worst;

    // The limit that left a key undecided; null if none did.
    private SearchLimit? _limit;

    // The number of states remembered by all searches together.
    private long _states;

    // The part of one key's history, up to the return of Offender, that is not linearizable.
    private sealed record Prefix(IReadOnlyList<Operation<TInput, TOutput>> Operations, Operation<TInput, TOutput> Offender, bool IsShortest)
    {
        public long Last => Offender.Returned!.Value;
    }

    /// <summary>Checks the operations on one key, in order of invocation.</summary>
    public void Judge(IReadOnlyList<Operation<TInput, TOutput>> operations)
    {
        // Events after a known violation cannot lead to an earlier one.
        long last = _worst?.Last - 1 ?? long.MaxValue;
        (SearchOutcome outcome, LinearizationSearch<TState, TInput, TOutput> search) = Search(operations, last);
        switch (outcome)
        {
            case SearchOutcome.Found:
                _linearizations.Add(search.Order);
                break;
            case SearchOutcome.Exhausted:
                _limit = search.Limit;
                break;
            case SearchOutcome.None:
                _worst = Shortest(operations, last);
                break;
        }
    }

    /// <summary>The result for all keys together.</summary>
    public LinearizabilityResult Result()
    {
        if (_worst is null)
        {
            return _limit is not null ? new(Verdict.Undecided, null, [], _states) { Limit = _limit }
                : new(Verdict.Linearizable, null, _linearizations, _states);
        }
        Violation violation = Explain(_worst);
        return new(Verdict.NotLinearizable, violation, [], _states);
    }

    private Prefix Shortest(IReadOnlyList<Operation<TInput, TOutput>> operations, long last)
    {
        // An invocation alone cannot break linearizability, so the shortest prefix ends with a return.
        Operation<TInput, TOutput>[] returns = [.. operations.Where(o => o.Returned <= last).OrderBy(o => o.Returned)];
        bool isShortest = true;
        int good = -1;
        int bad = returns.Length - 1;
        while (bad - good > 1)
        {
            int middle = good + ((bad - good) / 2);
            (SearchOutcome outcome, _) = Search(operations, returns[middle].Returned!.Value);
            if (outcome == SearchOutcome.None)
            {
                bad = middle;
                continue;
            }
            good = middle;
            isShortest = outcome == SearchOutcome.Found;
        }
        return new Prefix(operations, returns[bad], isShortest);
    }

    private Violation Explain(Prefix prefix)
    {
        Operation<TInput, TOutput> offender = prefix.Offender;
        Operation[] concurrent =
            [.. prefix.Operations.Where(o => o != offender && o.Invoked < prefix.Last && !(o.Returned < offender.Invoked))];
        bool isShortest = prefix.IsShortest && _limit is null;
        if (offender.Outcome != OperationOutcome.Completed)
            return new(prefix.Last, isShortest, offender, concurrent, [], true);
        (IReadOnlyList<TOutput> answers, bool areAll) = Answers(prefix);
        return new(
            prefix.Last, isShortest, offender, concurrent,
            [.. answers.Select(a => a.ToString() ?? "").Order(StringComparer.Ordinal)], areAll);
    }

    // The possible answers to the offender. A lenient search finds too many rather than too few, so it tells when all are found.
    private (IReadOnlyList<TOutput> Answers, bool AreAll) Answers(Prefix prefix)
    {
        var history = KeyHistory<TInput, TOutput>.UpTo(prefix.Operations, prefix.Last, (_, _, _) => true);
        int most = LinearizabilityChecker.AnswersMax;
        bool isMost = false;
        if (CanBeLenient(history))
        {
            var lenient = new LinearizationSearch<TState, TInput, TOutput>(model, history, budget, isLenient: true, prefix.Offender);
            (IReadOnlyList<TOutput> found, isMost) = lenient.Answers(most);
            most = found.Count;
            _states += lenient.States;
        }
        var exact = new LinearizationSearch<TState, TInput, TOutput>(model, history, budget, isLenient: false, prefix.Offender);
        (IReadOnlyList<TOutput> answers, bool areAll) = exact.Answers(isMost ? most : LinearizabilityChecker.AnswersMax);
        _states += exact.States;
        return (answers, areAll || (isMost && answers.Count == most));
    }

    // Searches the history of a key up to a position. A lenient search is quick, and mostly suffices.
    private (SearchOutcome Outcome, LinearizationSearch<TState, TInput, TOutput> Search) Search(
        IReadOnlyList<Operation<TInput, TOutput>> operations, long last)
    {
        var history = KeyHistory<TInput, TOutput>.UpTo(operations, last, model.CanShow);
        if (MissesEffect(history))
            return (SearchOutcome.None, new LinearizationSearch<TState, TInput, TOutput>(model, history, budget, isLenient: false));
        if (CanBeLenient(history))
        {
            var lenient = new LinearizationSearch<TState, TInput, TOutput>(model, history, budget, isLenient: true);
            SearchOutcome quick = lenient.Run();
            _states += lenient.States;
            if (quick == SearchOutcome.None || (quick == SearchOutcome.Found && lenient.IsExact))
                return (quick, lenient);
        }
        var exact = new LinearizationSearch<TState, TInput, TOutput>(model, history, budget, isLenient: false);
        SearchOutcome outcome = exact.Run();
        _states += exact.States;
        return (outcome, exact);
    }

    // Whether a read does not show a lasting request that had returned before. Then there is no order, whatever is pending.
    private bool MissesEffect(KeyHistory<TInput, TOutput> history)
    {
        Operation<TInput, TOutput>[] reads = [.. history.Required.Where(r => model.IsReadOnly(r.Input))];
        int next = 0;
        foreach (Operation<TInput, TOutput> one in history.Required.Where(r => model.IsLasting(r.Input)).OrderBy(r => r.Returned))
        {
            while (next < reads.Length && reads[next].Invoked < one.Returned)
                next++;
            if (next == reads.Length)
                return false;
            if (!model.CanShow(one.Input, reads[next].Input, reads[next].Output))
                return true;
        }
        return false;
    }

    private bool CanBeLenient(KeyHistory<TInput, TOutput> history) =>
        history.Optional.Length > 0 && history.Optional.All(o => model.IsRepeatable(o[0].Input));
}
