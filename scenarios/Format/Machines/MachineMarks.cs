using System.Text.RegularExpressions;
using Aurigraph.Scenarios.Tables;

namespace Aurigraph.Scenarios.Machines;

/// <summary>Recognises the traits of machines: by what a list says, and otherwise by the names that the large clouds give them.</summary>
internal sealed partial class MachineMarks(Sheet sheet, MachineColumns columns)
{
    /// <summary>A list that knows machines without instance store is one of a cloud.</summary>
    private readonly bool _hasEbs = sheet.Rows.Any(row => row[columns.Disk].Text.StartsWith("ebs", StringComparison.OrdinalIgnoreCase));

    /// <summary>Whether the cores of a machine only burst.</summary>
    /// <exception cref="TableException">A cell is bad.</exception>
    public bool Bursts(Row row) => Flag(row, columns.Bursting) ?? (BurstingName().IsMatch(row[columns.Name].Text)
        || Says(row, Bursting()) || Fraction().IsMatch(row[columns.Threads].Text));

    /// <summary>Whether other customers use the same cores. Unlike bursting, that sets no limit of its own.</summary>
    public bool Shares(Row row) => Says(row, Shared());

    /// <summary>Whether a machine has an Arm processor.</summary>
    public bool IsArm(Row row) => Says(row, Arm()) || (ArmName().IsMatch(row[columns.Name].Text) && !Says(row, X86()));

    /// <summary>Throws if a machine has a processor on which no node runs.</summary>
    /// <exception cref="TableException">It has one.</exception>
    public void RequireKnownProcessor(Row row)
    {
        if (Foreign().IsMatch(row[columns.Processor].Text))
            throw sheet.Bad(row, columns.Processor, "is neither x86-64 nor Arm");
    }

    /// <summary>Whether a stop erases the local disks of a machine.</summary>
    /// <param name="row">The machine.</param>
    /// <param name="isHourly">Whether it is rented by the hour, as machines of clouds are.</param>
    /// <exception cref="TableException">A cell is bad.</exception>
    public bool ErasesDisks(Row row, bool isHourly)
    {
        string said = $"{sheet.NameOf(columns.Disk)} {row[columns.Disk].Text} {row[columns.DiskType].Text}";
        return Flag(row, columns.Erased)
            ?? (_hasEbs || Erased().IsMatch(said) || CloudName().IsMatch(row[columns.Name].Text) || (isHourly && LocalSsd().IsMatch(said)));
    }

    [GeneratedRegex(@"^(?:t[1-4][a-z]?\.|ecs\.t[56]-|(?:e2-(?:micro|small|medium)|f1-micro|g1-small)$"
        + @"|(?:standard[_ ])?b[0-9]+[a-z]*s(?:[_ ]v[0-9])?$)", Phrase.Loosely, Phrase.TimeoutMs)]
    private static partial Regex BurstingName();

    [GeneratedRegex(@"(?<!(?:non|not|no|bps|bit/s|gbe)[- ]?)\bburst|^variable$|^base performance|\bshared[- ]core",
        Phrase.Loosely, Phrase.TimeoutMs)]
    private static partial Regex Bursting();

    [GeneratedRegex(@"^0?[.,][0-9]", RegexOptions.ExplicitCapture, Phrase.TimeoutMs)]
    private static partial Regex Fraction();

    [GeneratedRegex(@"\bshared\b", Phrase.Loosely, Phrase.TimeoutMs)]
    private static partial Regex Shared();

    // In turn: AWS, Google, Azure, Hetzner, Oracle, Scaleway and Alibaba.
    [GeneratedRegex(@"^(?:(?:a1|mac2[-a-z0-9]*|mac-m[-a-z0-9]*|[a-z]+[0-9]+g[a-z]*(?:-flex)?)\.|(?:t2a|c4a|n4a|a4x)-"
        + @"|(?:standard[_ ])?[bde][0-9]+p[a-z]*[_ ]v[0-9]|(?:cax[0-9]{2}|rx[12][27]0)$|[bv]m\.standard\.a[0-9]"
        + @"|coparm|ecs\.[cgr][0-9][ry]\.)", Phrase.Loosely, Phrase.TimeoutMs)]
    private static partial Regex ArmName();

    [GeneratedRegex(@"(?<!\p{L})(?:arm(?:v[89])?|aarch64|graviton|ampere(?:one)?|altra|neoverse|axion|cobalt|yitian|kunpeng|apple m[0-9]"
        + @"|nvidia grace)(?!\p{L})", Phrase.Loosely, Phrase.TimeoutMs)]
    private static partial Regex Arm();

    [GeneratedRegex(@"\b(?:x86|x64|amd|intel|xeon|epyc)", Phrase.Loosely, Phrase.TimeoutMs)]
    private static partial Regex X86();

    [GeneratedRegex(@"\b(?:ppc|power\s?(?:pc|[0-9])|s390|risc-?v|sparc)", Phrase.Loosely, Phrase.TimeoutMs)]
    private static partial Regex Foreign();

    [GeneratedRegex(@"instance.?stor|ephemeral|\btemp|resource.?(?:disk|volume)|scratch", Phrase.Loosely, Phrase.TimeoutMs)]
    private static partial Regex Erased();

    [GeneratedRegex(@"local.?ssd", Phrase.Loosely, Phrase.TimeoutMs)]
    private static partial Regex LocalSsd();

    // In turn: AWS, Google and Azure.
    [GeneratedRegex(@"^(?:[a-z]+[0-9][-a-z0-9]*\.(?:nano|micro|small|medium|[0-9]*x?large|metal[-a-z0-9]*)$"
        + @"|[a-z][0-9][a-z]?-(?:standard|highmem|highcpu|megamem|ultramem|highgpu)-|standard_[a-z]+[0-9]|[a-z]+[0-9]+[a-z]+[_ ]v[0-9]$)",
        Phrase.Loosely, Phrase.TimeoutMs)]
    private static partial Regex CloudName();

    private bool Says(Row row, Regex words) => columns.Descriptions.Any(column => words.IsMatch(row[column].Text));

    private bool? Flag(Row row, int column) => row[column].IsMissing ? null : row[column].Text.ToLowerInvariant() switch
    {
        "yes" or "y" or "true" or "1" => true,
        "no" or "n" or "false" or "0" => false,
        _ => throw sheet.Bad(row, column, "is neither `yes` nor `no`; write one of the two"),
    };
}
