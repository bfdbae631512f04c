using System.CommandLine;
using Aurigraph.Studies.Accuracy;
using Aurigraph.Units;

namespace Aurigraph.CommandLine.Arguments;

/// <summary>Declares and reads the options of <c>accuracy --live</c>.</summary>
internal sealed class LedgerOptions
{
    private const int DesignsMax = 1_000;
    private const int DesignsUsual = 24;

    private readonly Option<bool> _live = new("--live")
    {
        Description = "Generates random designs, predicts the results of each, and then runs it live on this machine. The predictions " +
            "use no pilot (a short live run to fit CPU costs). Writes the measurements to the validation set DIR/ledger-SEED. Takes " +
            "about a minute for each design.",
    };

    private readonly Option<string> _designs =
        new("--designs") { Description = $"With --live: number of designs, 1 to {DesignsMax}. Default: {DesignsUsual}.", HelpName = "N" };

    private readonly Option<string> _seed =
        new("--seed") { Description = "With --live: seed from which the designs are generated. Default: 1.", HelpName = "S" };

    private readonly Option<string> _costs = new("--costs")
    {
        Description =
            $"With --live: the cost table that `{ProgramName.Text} calibrate` wrote on this machine. Default: the reference table.",
        HelpName = "FILE",
    };

    private readonly Option<bool> _mixes = new("--mixes")
    {
        Description = "With --live: give each design a mix of transfers, contracts and documents, and overload every second design.",
    };

    private readonly Option<bool> _records = new("--records")
    {
        Description = "With --live: give each design a load with records and an emulated disk, and overload that disk.",
    };

    private readonly Option<string> _repeat = new("--repeat")
    {
        Description = "With --live: runs the first K designs live twice, to show how much two runs differ. Default: 0.",
        HelpName = "K",
    };

    /// <summary>Adds the options to a command.</summary>
    public LedgerOptions(Command command) =>
        ArgumentReading.Declare(command, [_live, _designs, _seed, _costs, _repeat, _mixes, _records], Check);

    private void Check(ArgumentReading reading)
    {
        Option[] flags = [.. ((Option<bool>[])[_mixes, _records]).Where(reading.Flag)];
        if (flags.Length > 1)
            reading.Add(_records, "it excludes --mixes; remove one of them");
        if (Read(reading) is not null)
            return;
        foreach (Option option in ((Option[])[_designs, _seed, _costs, _repeat]).Where(o => reading.Text(o) is not null).Concat(flags))
            reading.Add(option, "it applies only to live runs; add --live, or remove it");
    }

    /// <summary>Reads the options; null without <c>--live</c>.</summary>
    public LedgerRequest? Read(ArgumentReading reading)
    {
        if (!reading.Flag(_live))
            return null;
        int designs = reading.Count(_designs, DesignsMax, DesignsUsual);
        return new LedgerRequest(designs, reading.Whole(_seed, ulong.MaxValue, 1, $"from 0 to {ulong.MaxValue}"), reading.Text(_costs),
            (int)reading.Whole(_repeat, (ulong)designs, 0, $"from 0 to the number of designs, {designs},"))
        {
            HasMixes = reading.Flag(_mixes),
            HasRecords = reading.Flag(_records),
        };
    }
}

/// <summary>What <c>accuracy --live</c> is asked for.</summary>
/// <param name="Designs">Number of designs.</param>
/// <param name="Seed">Seed of the designs.</param>
/// <param name="Costs">The cost table; null for the reference table.</param>
/// <param name="Repeated">Number of designs that run live twice.</param>
internal sealed record LedgerRequest(int Designs, ulong Seed, string? Costs, int Repeated)
{
    /// <summary>Whether the designs have mixes.</summary>
    public bool HasMixes { get; init; }

    /// <summary>Whether their loads have records.</summary>
    public bool HasRecords { get; init; }

    /// <summary>The design with a number, from 1.</summary>
    public DrawnDesign DesignOf(int number) =>
        HasRecords ? DesignDraw.WithRecords(Seed, number) : HasMixes ? DesignDraw.WithMix(Seed, number) : DesignDraw.Of(Seed, number);
}
