namespace Aurigraph.Checkers.Linearizability;

/// <summary>Searches for an order of one key's operations in which the model gives the recorded answers, and no operation comes before one
/// that returned before it was invoked.</summary>
/// <remarks>
/// <para>Depth-first search after Wing and Gong, "Testing and Verifying Concurrent Objects" (JPDC 17, 1993). The next operation
/// in the order can be any that was invoked before the first return among those not in the order yet. A configuration is the set
/// of operations in the order and the state that they lead to; each is searched only once, after Lowe, "Testing for
/// linearizability" (CCPE 29(4), 2017).</para>
/// <para>The set is encoded as its highest member in order of invocation, and the required operations below it that are missing.
/// These were all pending when the highest member was invoked. The size of a configuration therefore depends on how concurrent
/// the history is, not on its length.</para>
/// <para>A read-only operation that could come next and agrees with the model is taken at once: from any order that has it later, it can be
/// moved here without changing another answer. This does not hold for an operation that merely leaves the present state unchanged, because
/// it may have an effect at its later place. A pending operation that would leave the state unchanged need not take place.</para>
/// <para>A step that makes the recorded answer of the next read impossible is not taken.</para>
/// <para>Of several operations with equal requests and answers, the first to return goes first: in any order where another
/// one does, the two can change places. Likewise, a pending operation gives way to a required one with the same request
/// and the answer that it would get.</para>
/// </remarks>
internal sealed partial class LinearizationSearch<TState, TInput, TOutput>
    where TState : notnull
    where TInput : notnull
    where TOutput : notnull
{
    private const int Nobody = -1;

    private readonly ISequentialModel<TState, TInput, TOutput> _model;
    private readonly SearchBudget _budget;
    private readonly Operation<TInput, TOutput>[] _required;
    private readonly Operation<TInput, TOutput>[][] _optional;

    // The required operations that are not in the order yet, as a ring in order of invocation. _end, the number
    // after the last operation, closes the ring.
    private readonly int[] _next;
    private readonly int[] _previous;
    private readonly int _end;
    private readonly bool[] _isReadOnly;
    private readonly long[] _returned;

    // For each required operation, the first read-only one from there on, or _end.
    private readonly int[] _firstRead;

    // Required operations with equal requests and answers form a group. _urgent holds, for each group among
    // the candidates, the one that returns first.
    private readonly int[] _group;
    private readonly int[] _urgent;
    private readonly List<int> _candidates = [];

    // How many operations of each class are in the order.
    private readonly int[] _taken;
    private readonly Stack<Step> _order = new();
    private readonly StateTable<TState> _states;
    private readonly ConfigurationSet _visited = new();
    private readonly List<int> _place = [];
    private readonly List<int> _usage = [];

    // Whether pending operations may take effect more than once. _borrowed is the number of steps that an order of the history could not
    // have for that reason.
    private readonly bool _isLenient;
    private int _borrowed;

    // The operation whose possible answers are wanted, so that its recorded answer is ignored. Nobody in a normal search.
    private readonly int _asked;
    private readonly StateTable<TOutput> _answers = new(_ => 0);
    private readonly SortedSet<int> _found = [];

    // The position of the search: required operations left, number of the present state, highest required operation in the order,
    // and number of the answer given to _asked.
    private int _left;
    private int _state;
    private int _highest = Nobody;
    private int _answer = Nobody;

    /// <summary>Creates a search.</summary>
    /// <param name="model">The model of one object.</param>
    /// <param name="history">The operations on it.</param>
    /// <param name="budget">The limits of the search.</param>
    /// <param name="isLenient">Whether every pending operation may take effect repeatedly. Then it does not matter which ones the order
    /// already has, so there are far fewer configurations. If no order exists even so, none exists.</param>
    /// <param name="asked">For <see cref="Answers"/>: the required operation whose possible answers are
    /// wanted. Null for <see cref="Run"/>.</param>
    public LinearizationSearch(
        ISequentialModel<TState, TInput, TOutput> model,
        KeyHistory<TInput, TOutput> history,
        SearchBudget budget,
        bool isLenient,
        Operation<TInput, TOutput>? asked = null)
    {
        _model = model;
        _budget = budget;
        _isLenient = isLenient;
        _required = history.Required;
        _optional = history.Optional;
        _taken = new int[_optional.Length];
        _end = _left = _required.Length;
        _asked = asked is null ? Nobody : Array.IndexOf(_required, asked);
        _isReadOnly = [.. _required.Select(r => model.IsReadOnly(r.Input))];
        _returned = [.. _required.Select(r => r.Returned!.Value)];
        _group = Groups();
        _urgent = new int[_end];
        _firstRead = new int[_end + 1];
        _firstRead[_end] = _end;
        for (int i = _end - 1; i >= 0; i--)
            _firstRead[i] = _isReadOnly[i] && i != _asked ? i : _firstRead[i + 1];
        _next = new int[_end + 1];
        _previous = new int[_end + 1];
        for (int i = 0; i <= _end; i++)
        {
            _next[i] = i == _end ? 0 : i + 1;
            _previous[i] = i == 0 ? _end : i - 1;
        }
        _states = new StateTable<TState>(model.BytesOf);
        _state = _states.NumberOf(model.Initial);
    }

    private int[] Groups()
    {
        var first = new Dictionary<(TInput, TOutput), int>();
        int[] groups = new int[_required.Length];
        for (int i = 0; i < groups.Length; i++)
        {
            if (i == _asked || first.TryAdd((_required[i].Input, _required[i].Output!), i))
                groups[i] = i;
            else
                groups[i] = first[(_required[i].Input, _required[i].Output!)];
        }
        return groups;
    }

    /// <summary>The limit that ended the search; null if it reached none.</summary>
    public SearchLimit? Limit { get; private set; }

    /// <summary>Whether the order found takes each operation only once. Always true unless the search is lenient.</summary>
    public bool IsExact => _borrowed == 0;

    /// <summary>The number of configurations remembered so far.</summary>
    public long States => _visited.Count;

    /// <summary>The order found, first to last.</summary>
    public IReadOnlyList<Operation<TInput, TOutput>> Order =>
        [.. _order.Reverse().Select(s => s.Required != Nobody ? _required[s.Required] : _optional[s.Class][s.Position])];

    /// <summary>Runs the search.</summary>
    public SearchOutcome Run() => Search();

    /// <summary>The possible answers to the asked operation: those for which an order exists.</summary>
    /// <param name="most">The search stops after this many answers.</param>
    /// <returns>The answers in the order of their discovery, and whether there are no others.</returns>
    public (IReadOnlyList<TOutput> Answers, bool AreAll) Answers(int most)
    {
        SearchOutcome outcome = Search();
        while (outcome == SearchOutcome.Found && _found.Add(_answer) && _found.Count < most)
            outcome = Search();
        return ([.. _found.Select(f => _answers[f])], outcome == SearchOutcome.None);
    }
}
