using Aurigraph.Runs;

namespace Aurigraph.Studies.Accuracy;

/// <summary>The machine that the designs of a ledger run on.</summary>
/// <param name="Cores">Its cores.</param>
/// <param name="MemoryBytes">Its memory.</param>
/// <param name="Source">The machine and the version of the program, for the rows.</param>
public sealed record LedgerMachine(int Cores, long MemoryBytes, string Source)
{
    // Guesses of what the load driver can make for each core, below what it reached on two. Signed transactions are prepared before
    // a run, and every validator writes all bytes to the one disk.
    private const long SignedPerCore = 25_000;
    private const long PostQuantumPerCore = 150;
    private const long UnsignedPerCore = 400_000;
    private const long BytesPerCore = 100_000_000;

    /// <summary>The driver is one process, so further cores are not counted on.</summary>
    private const int DriverCoresMax = 8;

    /// <summary>This machine.</summary>
    public static LedgerMachine Here => new(ThisMachine.Environment.Cores, ThisMachine.Memory, FormattableString.Invariant(
        $"live run of version {ThisMachine.Version} on {ThisMachine.Environment.Cores} cores of {ThisMachine.Environment.Cpu}"));

    /// <summary>The highest rate that a design is offered, transactions per second.</summary>
    public long DriverTpsMax(DrawnDesign design) => Math.Min(Cores, DriverCoresMax)
        * Math.Min(MadePerCore(design), BytesPerCore / design.TransactionBytes);

    private static long MadePerCore(DrawnDesign design) => design switch
    {
        { IsSigned: false } => UnsignedPerCore,
        { IsPostQuantum: true } => PostQuantumPerCore,
        _ => SignedPerCore,
    };
}
