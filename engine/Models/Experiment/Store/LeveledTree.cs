using Aurigraph.Units;

namespace Aurigraph.Experiment;

/// <summary>The shape of a log-structured merge tree with leveled compaction, and its write costs.
/// <para>A full write buffer becomes a file of level 0. Four of these files are merged into the next level, and so on down to the last
/// level, which holds all data. Levels grow by equal factors of at most ten. Keys are spread evenly, and new values replace old ones. At
/// each level, a byte causes rewriting of about half as many bytes as the growth factor, because files that overlap least are merged first
/// and levels are half full. Over all levels, that adds up to twice the logarithm of the size of the last level over that of the
/// first.</para>
/// <para>Source: the cost of merging is proportional to the growth factor, O'Neil et al., The log-structured merge-tree, Acta Informatica
/// 33(4), 1996. The half was measured with RocksDB, for states of 8, 32 and 128 write buffers
/// (tests/Benchmarks/measurements.md).</para></summary>
public sealed class LeveledTree
{
    /// <summary>How many files of level 0 are merged at once.</summary>
    public const int Level0Files = 4;

    /// <summary>Largest size of a level relative to the one above.</summary>
    public const int Fanout = 10;

    /// <summary>Bytes rewritten for each byte per factor of e in size between the first and the last level.</summary>
    private const double PerEFold = 2;

    /// <summary>Size of the levels between level 0 and the last one, relative to the data.</summary>
    private const double Between = 1.0 / Fanout;

    /// <summary>The smallest write buffer of a store.</summary>
    internal static readonly ByteCount BufferMin = new(64_000);

    /// <summary>Derives the tree of a store.</summary>
    /// <param name="data">Size of the data; not negative.</param>
    /// <param name="writeBuffer">Size of one write buffer. Counts as at least 64 KB.</param>
    public LeveledTree(ByteCount data, ByteCount writeBuffer)
    {
        double first = (double)Math.Max(writeBuffer.Bytes, BufferMin.Bytes) * Level0Files;
        double ratio = data.Bytes / first;
        for (double reach = 1; reach < ratio; reach *= Fanout)
            Levels++;
        MergedPerByte = Math.Max(Math.Min(ratio, 1), ratio > 1 ? PerEFold * DeterministicMath.Log(ratio) : 0);
        UpperShare = data.Bytes == 0 ? 0 : Math.Min(1, (1 / ratio) + (Levels > 1 ? Between : 0));
    }

    /// <summary>Number of levels below level 0; at least 1.</summary>
    public int Levels { get; } = 1;

    /// <summary>Bytes that compactions write per flushed byte, before compression. They read as many.</summary>
    public double MergedPerByte { get; }

    /// <summary>Size of the levels above the last one relative to the data, from 0 to 1. They hold newer versions of data that the last
    /// level still has.</summary>
    public double UpperShare { get; }

    /// <summary>Expected number of sorted runs that a lookup searches before the one with the key: half of the files that level 0 collects,
    /// and all levels but the last.</summary>
    public double RunsAbove => (Level0Files / 2.0) + Levels - 1;
}
