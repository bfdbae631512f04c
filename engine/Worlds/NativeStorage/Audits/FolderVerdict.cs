namespace Aurigraph.Storage.Audits;

/// <summary>What <see cref="FolderVerification"/> found in a data folder.</summary>
/// <param name="Intact">The parts that were read without finding damage, each with what it holds.</param>
/// <param name="Notes">What is unusual but no damage, such as a write that a crash has interrupted.</param>
/// <param name="Damage">The first damage in each part; empty if the folder is intact.</param>
public sealed record FolderVerdict(
    IReadOnlyList<(string Part, string Content)> Intact, IReadOnlyList<RecoveryNote> Notes,
    IReadOnlyList<(string Part, StorageException Problem)> Damage);
