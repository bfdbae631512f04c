using Aurigraph.Experiment;
using Aurigraph.Node.Ledger;
using Aurigraph.Node.Transactions;
using Aurigraph.Simulation.Ledgers;
using Aurigraph.Simulation.Time;
using Aurigraph.Simulation.World;
using Aurigraph.Units;

namespace Aurigraph.Simulation.Clients;

/// <summary>A client beside the load that follows the recipe of docs/guide/applications.md with a payer of its own. It sends its open
/// transfers again to another node whenever a stream ends, and checks every answer that it gets.</summary>
/// <param name="world">The world.</param>
/// <param name="ledger">Knows what was really executed.</param>
/// <param name="draws">The source of randomness.</param>
/// <param name="note">Takes a violation.</param>
internal sealed class RecipeClient(SimulatedWorld world, LedgerAudit ledger, SeededGenerator draws, Action<string?> note) : IKernelEvent
{
    /// <summary>The name of the property.</summary>
    public const string Property = "client";

    /// <summary>The most transfers that the recipe allows to be open.</summary>
    public const int OpenMax = 64;

    /// <summary>Every transfer whose nonce is a multiple of this asks for more than any account has.</summary>
    private const ulong UncoveredEvery = 5;

    private const int NewTransfersMax = 3;

    /// <summary>A gateway, or the client's own network, ends streams at any time.</summary>
    private const double LossChance = 0.1;

    private const double AbsenceChance = 0.5;

    private static readonly Duration Interval = Duration.FromMilliseconds(100);
    private static readonly Duration Patience = Duration.FromSeconds(5);

    /// <summary>After some lost streams the client is gone for up to this long, so that it asks for the outcomes of old
    /// transfers.</summary>
    private static readonly Duration AbsenceMax = Duration.FromSeconds(1);

    private readonly SortedSet<ulong> _open = [];
    private RecipeStream? _stream;
    private VirtualTime _answeredAt;
    private VirtualTime _awayUntil;
    private ulong _lastNonce;
    private ulong _lastAlone;
    private int _turn;

    /// <summary>Describes the open transfers as a clause; null if there are none, or no node could settle them now.</summary>
    public string? Backlog => _open.Count > 0 && world.Recorder.Leadership.CanCommit && OpenDoors().Length > 0
        ? $"a client that follows the recipe has not learned the outcome of its transfer {_open.Min}" : null;

    private ExperimentDefinition Experiment => world.Experiment;

    private long Payer => PayerOf(Experiment)!.Value;

    /// <summary>The account that the client pays from; null if the experiment has no such client. It needs ordered nonces, nodes that
    /// report outcomes, and a load that does not count answers.</summary>
    public static long? PayerOf(ExperimentDefinition experiment) => experiment is
    {
        Application: null,
        Simulation.Irregular: > 0,
        Storage.Nonces: NonceRule.Ordered,
        Workload: { SubmitTo: not NodeRole.Slim, Closed: null, Retry: null, Accounts.Count: > 1 and long accounts },
    } ? accounts - 1 : null;

    /// <summary>Makes new transfers while the load lasts, and sends all that are due.</summary>
    public void Fire(long argument)
    {
        VirtualTime now = world.Kernel.Now;
        world.Kernel.PostAfter(Interval * Experiment.Live.Slowdown, this);
        if (now < _awayUntil)
            return;
        bool isLoading = now < world.Window.End;
        _answeredAt = _open.Count == 0 ? now : _answeredAt;
        for (long more = isLoading ? 1 + draws.NextInt64(NewTransfersMax) : 0; more > 0 && HasRoom(); more--)
            _open.Add(++_lastNonce);
        bool isLost = (isLoading && draws.NextDouble() < LossChance) || now - _answeredAt >= Patience * Experiment.Live.Slowdown;
        if (isLost || _stream is null or { HasEnded: true })
            (_stream, _answeredAt) = (OpenStream(), now);
        _stream?.Send(_open);
        if (isLost && isLoading && draws.NextDouble() < AbsenceChance)
            (_stream, _awayUntil) = (null, now + (AbsenceMax * (draws.NextDouble() * Experiment.Live.Slowdown)));
    }

    /// <summary>Returns the transfer with a nonce.</summary>
    public byte[] BytesOf(ulong nonce)
    {
        byte[] bytes = new byte[Experiment.TransferBytes];
        new Transfer(Payer, 0, nonce % UncoveredEvery == 0 ? long.MaxValue : 1, nonce).Write(bytes);
        return bytes;
    }

    /// <summary>Whether a transfer has never been sent alone. From now on, it has.</summary>
    public bool IsFirstSending(ulong nonce)
    {
        (ulong last, _lastAlone) = (_lastAlone, Math.Max(_lastAlone, nonce));
        return nonce > last;
    }

    /// <summary>Checks that a transfer which a node calls final is committed.</summary>
    public void OnFinal(RecipeStream stream, ulong nonce)
    {
        if (ledger.EntryOf(Payer, nonce) is null)
            Note($"{stream.Door.Node} reports transfer {nonce} as final, which is not committed");
    }

    /// <summary>Records a violation.</summary>
    public void Note(string violation) => note($"{Property}: {violation}");

    /// <summary>Takes an answer, also from a stream that the client has left, unless the client is away.</summary>
    public void OnResult(RecipeStream stream, ulong nonce, TransferResult result)
    {
        if (world.Kernel.Now < _awayUntil)
            return;
        _answeredAt = world.Kernel.Now;
        if (result.Outcome == TransferOutcome.Unknown)
        {
            stream.End();
            return;
        }
        bool isCovered = nonce % UncoveredEvery != 0;
        EarlierTransfer earlier = isCovered ? EarlierTransfer.Applied : EarlierTransfer.Uncovered;
        bool isRight = result.IsSkipped
            ? result.Earlier == EarlierTransfer.Unknown || result.Earlier == earlier
            : result.Outcome == (isCovered ? TransferOutcome.Applied : TransferOutcome.Uncovered);
        if (!isRight || ledger.EntryOf(Payer, nonce) is null)
            Note($"{stream.Door.Node} reports {result.Outcome} after {result.Earlier} for transfer {nonce}, which is not true");
        // Where a node rightly cannot tell, the client looks the transfer up in the export.
        _open.Remove(nonce);
    }

    private bool HasRoom() => _open.Count == 0 || _lastNonce + 1 < _open.Min + OpenMax;

    private ClientDoor[] OpenDoors() =>
        [.. world.Nodes.Where(n => n.Door is { IsServing: true } && n.Peers!.Readiness.Judge().NotReady is null).Select(n => n.Door!)];

    private RecipeStream? OpenStream() =>
        OpenDoors() is [_, ..] doors ? new RecipeStream(this, doors[++_turn % doors.Length], draws) : null;
}
