using Aurigraph.Applications;
using Aurigraph.Applications.Mixes;
using Aurigraph.Experiment;
using Aurigraph.Node.Transactions;
using Aurigraph.Units;
using Aurigraph.Worlds.Load;

namespace Aurigraph.Simulation.Ledgers;

/// <summary>Changes the share <c>simulation.changedCalls</c> of the calls that a user's application generates, and remembers how.
/// <para>It sends only calls that a real node admits: their kinds and accounts exist, they fit into a batch, and they have the nonce of
/// their signer. So whatever such a call breaks, a real client can break too.</para></summary>
/// <param name="experiment">The experiment, which has an application.</param>
/// <param name="draws">The source of randomness.</param>
internal sealed class RudeClient(ExperimentDefinition experiment, SeededGenerator draws)
{
    /// <summary>A call with a single change is most likely to pass the application's other checks.</summary>
    private const double SingleChangeShare = 0.8;

    /// <summary>A part is listed more often if there are more ways to change it.</summary>
    private static readonly Part[] Parts =
    [
        Part.Signer, Part.Signer, Part.Kind, Part.Accounts, Part.Accounts, Part.Accounts,
        Part.Numbers, Part.Numbers, Part.Numbers, Part.Numbers, Part.Length,
    ];

    private readonly Part[] _parts = experiment.RecordLimits().HasRecords ? [.. Parts, Part.Keys, Part.Keys, Part.Keys] : Parts;
    private readonly CallChanges _changes = new(draws, (int)experiment.Workload.Accounts.Count);
    private readonly MixSource _others = MixSource.Of(experiment, draws.Derive("other signers"))!;
    private readonly int _signatureBytes = (int)experiment.Crypto.SignatureSize.Bytes;
    private readonly long _bytesMax =
        new[] { experiment.Batching.MaxBytes, experiment.Mempool.MaxBytes, experiment.Batching.Window }.Min()!.Value.Bytes;

    // By the head of the call, which has its signer, its nonce and a digest of the rest.
    private readonly Dictionary<Transfer, string> _sent = [];

    private enum Part
    {
        Signer,
        Kind,
        Accounts,
        Keys,
        Numbers,
        Length,
    }

    /// <summary>Returns null if the experiment changes no calls.</summary>
    public static RudeClient? Of(ExperimentDefinition experiment, SeededGenerator draws) =>
        experiment is { Application: not null, Simulation.ChangedCalls: > 0 } ? new RudeClient(experiment, draws) : null;

    /// <summary>Returns the bytes of a changed call to send in place of another; null to send that one.</summary>
    /// <param name="drawn">The call that the application has made.</param>
    /// <param name="nonce">The nonce of its signer.</param>
    public byte[]? Replace(in Transaction drawn, ulong nonce)
    {
        if (draws.NextDouble() >= experiment.Simulation.ChangedCalls)
            return null;
        Part[] parts = draws.NextDouble() < SingleChangeShare ? [NextPart()] : [NextPart(), NextPart()];
        CopiedCall call = parts.Contains(Part.Signer) ? CallOfAnother(drawn.Signer) : new CopiedCall(drawn);
        foreach (Part part in parts)
            Change(call, part);
        int length = CallLimits.SizeOf(call.Transaction) + _signatureBytes;
        if (length > _bytesMax)
            return null;
        byte[] bytes = new byte[length];
        Call.Write(bytes, call.Transaction, nonce);
        _sent[Transfer.Read(bytes)] = WordsFor(parts);
        return bytes;
    }

    /// <summary>Says how a call was changed, as in "a changed signer"; null if it is as the application made it.</summary>
    public string? ChangeOf(ReadOnlySpan<byte> call) => _sent.GetValueOrDefault(Transfer.Read(call));

    private static string WordsFor(Part[] parts) => parts.Distinct().ToArray() switch
    {
        [Part.Signer] => "a changed signer",
        [Part.Kind] => "a changed kind",
        [Part.Accounts] => "changed accounts",
        [Part.Keys] => "changed keys",
        [Part.Numbers] => "changed numbers",
        [Part.Length] => "a changed length",
        _ => "several changes",
    };

    private Part NextPart() => _parts[draws.NextInt64(_parts.Length)];

    /// <summary>The signer keeps its nonce, and signs a call that was made for another account.</summary>
    private CopiedCall CallOfAnother(int signer)
    {
        _others.Draw(draws.NextInt64(experiment.Workload.Accounts.Count));
        return new CopiedCall(_others.Drawn) { Signer = signer };
    }

    private void Change(CopiedCall call, Part part)
    {
        if (part == Part.Kind)
            _changes.ChangeKind(call, experiment.Application!.Kinds.Count);
        else if (part == Part.Accounts)
            _changes.ChangeAccounts(call);
        else if (part == Part.Keys)
            _changes.ChangeKeys(call, CallOfAnother(call.Signer));
        else if (part == Part.Numbers)
            _changes.ChangeNumbers(call);
        else if (part == Part.Length)
            _changes.ChangeLength(call);
    }
}
