using Aurigraph.Applications;
using Aurigraph.Fuzzing;
using Aurigraph.Scenarios.Hosting;

namespace Aurigraph.PlantedFaults.Tests.Trials;

/// <summary>The command <c>fuzz</c> with a correct application, which throws if the data of a call is too short.</summary>
internal static class ApplicationTrial
{
    /// <summary>Runs a seed. Returns what went wrong first, or null.</summary>
    public static string? Run(ulong seed) => HostedApplication.Of(new Reader())
        .During(() => SeedRun.Execute(seed, RandomScenario.ReadWith("reader", seed), CancellationToken.None)).Finding?.Message;

    private sealed class Reader : IApplication
    {
        public string Name => "reader";

        public int Version => 1;

        public IReadOnlyList<string> Kinds { get; } = ["store"];

        public void Generate(TransactionDraft draft)
        {
            draft.Writes(draft.Signer);
            draft.Add(draft.NextAccount());
        }

        public bool Execute(Transaction transaction, AccountValues values)
        {
            using var reader = new BinaryReader(new MemoryStream(transaction.Data.ToArray()));
            values[transaction.Signer] = reader.ReadInt64();
            return true;
        }

        public bool InvariantHolds(Transaction transaction, AccountValues before, AccountValues after) => true;
    }
}
