using Aurigraph.Applications;
using Aurigraph.Scenarios.Hosting;

namespace Aurigraph.Scenarios.Tests.Hosting;

/// <summary>Saved jobs are reused only if both digests of the application are the same.</summary>
public sealed class ApplicationSettingsTests
{
    [Fact]
    public void A_setting_of_the_generator_shows_in_the_sample_of_calls()
    {
        Assert.Equal(SampledLoad.DigestOf(new Notes(200, [])), SampledLoad.DigestOf(new Notes(200, [])));
        Assert.NotEqual(SampledLoad.DigestOf(new Notes(200, [])), SampledLoad.DigestOf(new Notes(20_000, [])));
    }

    [Fact]
    public void A_setting_that_only_execution_reads_shows_in_the_fields()
    {
        static string With(Dictionary<string, long> fees) => OwnState.DigestOf(new Notes(200, fees));

        Assert.Equal(With(new() { ["note"] = 1, ["other"] = 2 }), With(new() { ["other"] = 2, ["note"] = 1 }));
        Assert.NotEqual(With(new() { ["note"] = 1, ["other"] = 2 }), With(new() { ["note"] = 2, ["other"] = 1 }));
    }

    private sealed class Notes(int bytes, Dictionary<string, long> fees) : IApplication
    {
        public string Name => "notes";

        public int Version => 1;

        public IReadOnlyList<string> Kinds => ["note"];

        public void Generate(TransactionDraft draft) => draft.Add(new byte[bytes]);

        public bool Execute(Transaction transaction, AccountValues values) => fees["note"] < 2;

        public bool InvariantHolds(Transaction transaction, AccountValues before, AccountValues after) => true;
    }
}
