using Aurigraph.Node.Intake;
using Aurigraph.Units;

namespace Aurigraph.Live.Load;

/// <summary>Transactions that a driver submitted together.</summary>
/// <param name="node">The node they were submitted to.</param>
/// <param name="number">Number of the submission, unique for the node.</param>
/// <param name="firstNonce">Nonce of the first transaction. The others follow in sequence.</param>
/// <param name="scheduled">Due time of each transaction.</param>
internal sealed class Submission(NodeId node, long number, ulong firstNonce, long[] scheduled)
{
    /// <summary>The node they were submitted to.</summary>
    public NodeId Node { get; } = node;

    /// <summary>Number of the submission, unique for the node.</summary>
    public long Number { get; } = number;

    /// <summary>Nonce of the first transaction.</summary>
    public ulong FirstNonce { get; } = firstNonce;

    /// <summary>Number of transactions.</summary>
    public int Count => Scheduled.Length;

    /// <summary>Due time of each transaction, in nanoseconds of the monotonic clock.</summary>
    public long[] Scheduled { get; } = scheduled;

    /// <summary>Gets the answers too; null if no client waits for them.</summary>
    public ISubmitter? Answers { get; set; }

    /// <summary>Number of transactions that are neither acknowledged nor rejected.</summary>
    public int Open { get; set; } = scheduled.Length;

    /// <summary>Marks the scattered places that are final but not yet among the <see cref="Acknowledgements"/>; null if there are none.
    /// A range for each of them would take much memory.</summary>
    public bool[]? FinalPlaces { get; set; }

    /// <summary>Moves the <see cref="FinalPlaces"/> to the acknowledgements, in as few ranges as possible.</summary>
    public void PassFinalPlaces(Acknowledgements acknowledged)
    {
        ReadOnlySpan<bool> marks = FinalPlaces;
        foreach (Range run in marks.Split(false))
        {
            if (marks[run].Length > 0)
                acknowledged.Add(FirstNonce + (ulong)run.Start.Value, marks[run].Length);
        }
        FinalPlaces = null;
    }
}
