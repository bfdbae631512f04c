using Aurigraph.Storage;
using Aurigraph.Storage.Folders;

namespace Aurigraph.Simulation.Crashes;

/// <summary>What was done to one file or folder of a copy, and all that this may cost.</summary>
/// <param name="Words">What was done, such as "the loss of `log`".</param>
/// <param name="Excuses">What a start may report or lack.</param>
internal sealed record Damage(string Words, Excuses Excuses)
{
    /// <summary>The paths within the data folder of which a refusal must name one; empty if the damage is no reason for one.</summary>
    public IReadOnlyList<string> Blamed { get; init; } = [];

    /// <summary>Takes away from what was acknowledged whatever the damage has destroyed.</summary>
    public Func<Acknowledged, Acknowledged> Spare { get; init; } = owed => owed;

    /// <summary>Whether the node must go on as a new member, if it starts.</summary>
    public bool CostsGeneration { get; init; }

    /// <summary>Whether no start may succeed, because it would have to guess what the damaged part has said.</summary>
    public bool MustBeRefused { get; init; }

    /// <summary>Does what a refusal tells the operator to do; null if that is to give up the folder.</summary>
    public Action<StorageException>? Remedy { get; init; }

    /// <summary>Whether the damage is a reason for a refusal. The node must name the place, so that an operator finds the remedy.</summary>
    /// <param name="refusal">The refusal.</param>
    /// <param name="dataFolder">The path of the data folder.</param>
    public bool Explains(StorageException refusal, string dataFolder) => Blamed is ["identity"]
        ? refusal is DataFolderException
        : Blamed.Any(path => refusal.Location.Replace('\\', '/').StartsWith($"{dataFolder}/{path}", StringComparison.Ordinal))
            && HasRightRemedy(refusal);

    /// <summary>An operator must be told to give up the folder exactly if nothing less would help.</summary>
    private bool HasRightRemedy(StorageException refusal) => refusal is not CorruptStoreException
        || refusal.Remedy.Contains(DataFolder.StartingAfresh, StringComparison.Ordinal) == (Remedy is null);
}
