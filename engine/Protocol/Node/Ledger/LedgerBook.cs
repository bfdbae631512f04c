using Aurigraph.Node.Operations;
using Aurigraph.Ordering.Batches;
using Aurigraph.Units;

namespace Aurigraph.Node.Ledger;

/// <summary>The replicated state machine: the last applied batch of each origin, a key-value store, and a chained hash of everything
/// applied.</summary>
/// <remarks>A log may begin with batches of ledger version 1, which hashes the incarnation and executes repeated transfers again. The
/// version follows from the incarnation in the batch ID (<see cref="NodeSettings.IncarnationFloor"/>). So a node applies an entry as the
/// others did, whichever checkpoint or snapshot it starts from. Version 3 begins with the <see cref="LedgerSwitch"/>.</remarks>
internal sealed class LedgerBook
{
    private readonly NodeId _self;
    private readonly NodeMap<OriginMark> _marks = new();
    private readonly Func<MemberConfiguration>? _initial;
    private readonly KeyValueStore _store;
    private readonly long _incarnationFloor;
    private readonly int _recentMax;
    private readonly int _contractsMax;
    private RecentTransfers _recent;
    private MemberConfiguration? _configuration;
    private Term _term;

    // Until a batch of version 2 is applied, nodes with the same history may have different hashes: see HashOfMarks.
    private bool _isHashShared;

    public LedgerBook(
        NodeId self, LedgerState state, Func<MemberConfiguration>? initial = null, long incarnationFloor = 0,
        NodeConstants? constants = null)
    {
        constants ??= NodeConstants.Usual;
        _recentMax = constants.Of(NodeConstant.RecentTransfers, RecentTransfers.Capacity);
        _contractsMax = constants.Of(NodeConstant.Contracts, ContractStore.CountMax);
        _self = self;
        _incarnationFloor = incarnationFloor;
        _initial = initial;
        Applied = state.Applied;
        _term = state.Term;
        _configuration = state.Configuration;
        Hash = state.Hash;
        Contracts = state.Contracts;
        _store = new KeyValueStore(state.Store);
        _recent = new RecentTransfers(state.Recent, _recentMax);
        foreach (OriginMark mark in state.Marks)
            _marks.At(mark.Origin) = mark;
        _isHashShared = state.Marks.Any(m => !IsOfVersion1(m.Incarnation));
        CoversContent = LedgerSwitch.IsIn(state.Store);
    }

    /// <summary>The last applied index.</summary>
    public LogIndex Applied { get; private set; }

    /// <summary>The chained hash of everything applied.</summary>
    public ulong Hash { get; private set; }

    /// <summary>Whether the ledger follows version 3: the hash includes the digest of each further batch.</summary>
    public bool CoversContent { get; private set; }

    /// <summary>The deployed code.</summary>
    public ContractStore Contracts { get; private set; }

    /// <summary>Opens the book of a node at a state.</summary>
    public static LedgerBook Of(NodeSettings settings, LedgerState state) =>
        new(settings.Self, state, () => settings.Configuration, settings.IncarnationFloor, settings.Constants);

    /// <summary>Returns whether a batch comes after the last applied one of its origin, so that applying it has an effect.</summary>
    public bool IsNew(BatchId id) => _marks[id.Origin] is not { Origin.IsNone: false } mark
        || id.Incarnation > mark.Incarnation || (id.Incarnation == mark.Incarnation && id.Sequence > mark.Sequence);

    /// <summary>Leaves transactions that were already executed out of a new batch.</summary>
    public void Prepare(Execution execution)
    {
        BatchId id = execution.Body.Reference.Id;
        // Version 1 remembers no transfers. A state that has some comes from a program that skips them in these batches, too.
        if (IsOfVersion1(id.Incarnation) && _recent.IsEmpty)
            return;
        // Such a program began to remember at each node's own checkpoint, so the nodes must forget together.
        if (BeginsVersion2(id))
            _recent = new RecentTransfers([], _recentMax);
        execution.SkipRepeated(_recent);
    }

    /// <summary>Stores the code that a batch deploys. Call it right before the batch is applied, so that no state lies between.</summary>
    public void Deploy(Execution execution)
    {
        foreach (ReadOnlyMemory<byte> code in execution.Deployed)
            Contracts = Contracts.With(code.Span, _contractsMax);
    }

    /// <summary>Returns the value of a key in the store.</summary>
    public StoreResult Read(string key) => _store.Read(key);

    /// <inheritdoc cref="Apply(LogEntry, out StoreResult?)"/>
    public bool Apply(LogEntry entry) => Apply(entry, out _);

    /// <summary>Applies the next entry: a batch, an operation, or a membership change.</summary>
    /// <param name="entry">The entry.</param>
    /// <param name="result">The result of an operation, also if it was applied before. Null for other entries, and if a later operation of
    /// the same client was already applied.</param>
    /// <returns>Whether the entry changed the marks or the store.</returns>
    /// <exception cref="InvariantException">The index is not the next one, or an earlier batch of the origin is missing.</exception>
    public bool Apply(LogEntry entry, out StoreResult? result)
    {
        bool applied = Apply(entry.Index, (entry.Payload as BatchPayload)?.Reference);
        result = null;
        if (entry.Payload is OperationPayload { Operation: var operation } && _store.Apply(operation, out result))
        {
            // The switch leaves the hash as it is, so an upgrade alone changes no hash that an operator has noted.
            if (operation == LedgerSwitch.Operation)
                CoversContent = true;
            else
                Hash = HashWith(entry.Index, operation, result!.Value);
            applied = true;
        }
        _term = entry.Term;
        if (entry.Payload is ConfigurationChange change && (_configuration ?? _initial?.Invoke()) is { } configuration)
            _configuration = ConfigurationChanger.Apply(configuration, change).Configuration;
        return applied;
    }

    /// <summary>Applies the next index. A new batch changes its origin's mark and the hash; anything else only advances the
    /// index.</summary>
    /// <returns>Whether the batch was new.</returns>
    /// <exception cref="InvariantException">The index is not the next one, or an earlier batch of the origin is missing.</exception>
    public bool Apply(LogIndex index, BatchReference? reference)
    {
        if (index != Applied.Next)
            throw new InvariantException(_self, $"cannot apply entry {index} after entry {Applied}");
        Applied = index;
        _recent.Commit();
        if (reference is null || !IsNew(reference.Id))
            return false;
        BatchId id = reference.Id;
        if (BeginsVersion2(id) || (!CoversContent && LeavesVersion1(id)))
            Hash = HashOfMarks();
        ref OriginMark mark = ref _marks.At(id.Origin);
        long expected = mark.Incarnation == id.Incarnation ? mark.Sequence + 1 : 1;
        if (id.Sequence != expected)
            throw new InvariantException(
                _self, $"batch {id} at index {index} does not follow sequence number {expected - 1} of its origin");
        mark = new OriginMark(id.Origin, id.Incarnation, id.Sequence);
        ulong hash = StableHash.Mix(Hash, index.Value);
        hash = StableHash.Mix(hash, id.Origin.Key);
        // Version 2 leaves out the incarnation: live runs derive it from a clock. A sequence that restarts at 1 shows a new incarnation
        // as well.
        if (IsOfVersion1(id.Incarnation))
            hash = StableHash.Mix(hash, id.Incarnation);
        hash = StableHash.Mix(hash, id.Sequence);
        hash = StableHash.Mix(hash, reference.Count);
        hash = StableHash.Mix(hash, reference.Bytes);
        Hash = CoversContent ? WithContent(hash, reference) : hash;
        _isHashShared |= !IsOfVersion1(id.Incarnation);
        return true;
    }

    /// <summary>Returns the point that the book has reached.</summary>
    /// <param name="balancesHash">The hash of the balances there; null if it is not known.</param>
    public LedgerPoint Point(ulong? balancesHash) => LedgerPoint.Of(Applied, _term, _isHashShared ? Hash : 0, balancesHash);

    /// <summary>Returns the current state.</summary>
    public LedgerState State() => new(Applied, Hash, _marks.Values())
    {
        Term = _term,
        Configuration = _configuration,
        Store = _store.State,
        Recent = _recent.OldestFirst,
        Contracts = Contracts,
    };

    /// <summary>The digest covers all bytes of the batch, and so the code of its contracts. Nodes without bodies know it, too.</summary>
    private static ulong WithContent(ulong hash, BatchReference reference)
    {
        (ulong a, ulong b, ulong c, ulong d) = reference.Digest;
        return StableHash.Mix(StableHash.Mix(StableHash.Mix(StableHash.Mix(hash, a), b), c), d);
    }

    private ulong HashWith(LogIndex entry, StoreOperation operation, StoreResult result) =>
        StableHash.Mix(StableHash.Mix(StableHash.Mix(Hash, entry.Value), operation.TraceHash), result.TraceHash);

    private bool IsOfVersion1(long incarnation) => incarnation < _incarnationFloor;

    /// <summary>Whether a batch is the first of version 2 after batches of version 1.</summary>
    private bool BeginsVersion2(BatchId id) => id.Sequence == 1 && _incarnationFloor > 0 && !IsOfVersion1(id.Incarnation)
        && _marks.Values() is [_, ..] marks && marks.All(m => IsOfVersion1(m.Incarnation));

    /// <summary>Whether a batch is of version 2, and the last one of its origin was of version 1.</summary>
    private bool LeavesVersion1(BatchId id) =>
        !IsOfVersion1(id.Incarnation) && _marks[id.Origin] is { Origin.IsNone: false } mark && IsOfVersion1(mark.Incarnation);

    /// <summary>A new beginning for the chain. It cannot continue the hash: that differs between nodes if a program has hashed batches of
    /// version 1 by version 2, from each node's own checkpoint on. The marks are the same on all nodes.</summary>
    private ulong HashOfMarks()
    {
        ulong hash = StableHash.Empty;
        foreach (OriginMark mark in _marks.Values())
            hash = StableHash.Mix(StableHash.Mix(hash, mark.Origin.Key), mark.Sequence);
        return hash;
    }
}
