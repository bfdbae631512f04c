using Aurigraph.Scenarios.Shapes;

namespace Aurigraph.Scenarios.Keys;

/// <summary>Keys of the reference kernels in a cost table.</summary>
internal static class KernelKeys
{
    public static readonly Key<double> Sha256PerByte =
        new("sha256PerByte", Quantities.Cost, "Time per byte to hash a long text with SHA-256.");

    public static readonly IReadOnlyList<Key<double>> All =
    [
        Sha256PerByte,
        new("copyPerByte", Quantities.Cost, "Time per byte to copy a block that is too large for the first CPU caches."),
        new("lookup", Quantities.Cost, "Time of a lookup in a table that is too large for the first CPU cache."),
        new("verifyEd25519", Quantities.Cost, "Time to check an Ed25519 signature."),
    ];

    public static readonly GroupShape Group = new("the kernels", [.. All]) { Flow = true };
}
