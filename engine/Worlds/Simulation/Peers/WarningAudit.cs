using Aurigraph.Experiment.Faults;
using Aurigraph.Node.Archives;
using Aurigraph.Node.Ports;
using Aurigraph.Simulation.Storage;
using Aurigraph.Simulation.World;
using Aurigraph.Units;

namespace Aurigraph.Simulation.Peers;

/// <summary>Reads the log of one incarnation of a node as its operator would. Each warning needs a cause, and what the operator must act
/// on needs a warning.</summary>
/// <param name="node">The node.</param>
/// <param name="world">Knows the causes, and takes violations.</param>
/// <param name="log">Gets the lines.</param>
internal sealed class WarningAudit(SimulatedNode node, FullDetail world, IOperatorLog log) : IOperatorLog
{
    /// <summary>The name of the property.</summary>
    public const string Property = "warnings";

    private const string FailedCall = "has failed and changes nothing";

    private bool _hasNamedFailedCall;
    private string? _lastOfArchive;

    /// <summary>What the node has yet to tell its operator, as clauses.</summary>
    public IEnumerable<string> Backlog
    {
        get
        {
            if (Gaps is { } gaps && _lastOfArchive?.StartsWith(gaps, StringComparison.Ordinal) != true)
                yield return $"{node.Id} has not warned that {gaps}";
            if (HasFailedCall && !_hasNamedFailedCall)
                yield return $"{node.Id} has not warned that a call has failed";
        }
    }

    private StoresOnFiles Stores => (StoresOnFiles)node.Stores;

    private string? Gaps => Stores.Feed?.FindGaps() is [_, ..] gaps ? ArchiveGap.Describe(gaps) : null;

    private bool HasFailedCall => world.Experiment.Application is not null && node.Id.Role != NodeRole.Slim
        && world.Application.LastFailedEntry > world.Ledger.ExecutesAfter(node.Id).Value;

    private IEnumerable<FolderPart?> Repairs => world.Experiment.Faults.OfType<CrashFault>().Select(crash => crash.Repair);

    /// <inheritdoc/>
    public void Inform(string text) => log.Inform(text);

    /// <inheritdoc/>
    public void Warn(string text)
    {
        log.Warn(text);
        if (Gaps is { } gaps && text.StartsWith(gaps, StringComparison.Ordinal))
            _lastOfArchive = text;
        else if (text.Contains(FailedCall, StringComparison.Ordinal) && world.Application.LastFailedEntry > 0)
            _hasNamedFailedCall = true;
        else if (!node.IsForeign && !IsExplained(text))
            world.Note($"{Property}: {node.Id} warns without a cause: {text}");
    }

    private bool IsExplained(string warning)
    {
        bool Says(string words) => warning.Contains(words, StringComparison.Ordinal);
        if (Says("cannot record"))
            return node.Stores.Errors.Count > 0;
        // The retention may delete entries while another node is fetching them.
        if (Says("cannot give"))
            return node.Stores.Errors.Count > 0 || Repairs.Contains(FolderPart.Segment) || Stores.ArchiveAudit.HasDeleted;
        if (Says("matches its digest"))
            return world.Experiment.Simulation.DamagedBodies > 0;
        // A leader that has been deposed without knowing it lacks entries for a moment.
        if (Says("which the leader"))
            return !world.IsCalm;
        return Says("so the two ignore each other") && Repairs.Any(part => part is FolderPart.Foreign or FolderPart.Results);
    }
}
