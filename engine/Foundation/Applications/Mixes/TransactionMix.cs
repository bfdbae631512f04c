using Aurigraph.Units;

namespace Aurigraph.Applications.Mixes;

/// <summary>The kinds of transactions in a load.</summary>
/// <param name="Kinds">From 1 to <see cref="KindsMax"/> kinds, whose shares add up to 1.</param>
public sealed record TransactionMix(IReadOnlyList<TransactionKind> Kinds)
{
    /// <summary>The most kinds in a mix or an application.</summary>
    public const int KindsMax = 32;

    /// <summary>The position of the kind that is sent as plain transfers; null if all kinds are sent as calls.</summary>
    public int? TransferKind { get; init; }

    /// <summary>The size of the largest transaction without its signature. Unless it is set, it is the size of the largest kind.</summary>
    public ByteCount LargestSize { get => field.Bytes > 0 ? field : new(Kinds.Max(kind => kind.Size.Bytes)); init; }

    /// <summary>Whether one of its kinds names records.</summary>
    public bool HasRecords() => Kinds.Any(kind => kind.Records.Named > 0);

    /// <summary>The mean of a figure over all transactions.</summary>
    public double Mean(Func<TransactionKind, double> figure) => Kinds.Sum(kind => kind.Share * figure(kind));

    /// <summary>Whether one of its kinds has this name.</summary>
    public bool Has(string name) => Kinds.Any(kind => string.Equals(kind.Name, name, StringComparison.Ordinal));

    /// <summary>The mix with its CPU times divided by a positive factor.</summary>
    public TransactionMix OnCoresOfSpeed(double speed) =>
        this with { Kinds = [.. Kinds.Select(kind => kind with { CpuNs = kind.CpuNs / speed })] };

    /// <summary>Draws the position of a kind by the shares.</summary>
    public int DrawKind(SeededGenerator draws)
    {
        double left = draws.NextDouble();
        int kind = 0;
        for (; kind < Kinds.Count - 1 && left >= Kinds[kind].Share; kind++)
            left -= Kinds[kind].Share;
        return kind;
    }
}
