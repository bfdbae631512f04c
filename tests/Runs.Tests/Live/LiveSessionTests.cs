using Aurigraph.Live.Runs;
using Aurigraph.Runs.Live;
using Aurigraph.Runs.Progress;
using Aurigraph.Scenarios;

namespace Aurigraph.Runs.Tests.Live;

[Trait("Category", "live")]
public sealed class LiveSessionTests : IDisposable
{
    private readonly ScenarioFolder _folder = ScenarioFolder.With("alone.yaml", ScenarioFolder.Alone);

    public void Dispose() => _folder.Dispose();

    [Fact]
    public void A_run_cancelled_before_it_measures_leaves_no_files()
    {
        Assert.ThrowsAny<OperationCanceledException>(() => Run(null, new CancellationToken(canceled: true)));

        Assert.Equal(["alone.yaml", "results"], _folder.Entries);
    }

    private void Run(string? keep, CancellationToken cancellation)
    {
        ScenarioReading reading = ScenarioReader.Read(_folder["alone.yaml"], []);
        LiveSession.Run(new LoadedScenario(_folder["alone.yaml"], [], reading.Experiment!, reading), _folder["results"],
            new LiveArguments(InProcess: true, keep, Compare: null), null, new Silence(), cancellation);
    }

    private sealed class Silence : IProgressDisplay, IProgressTask
    {
        public IProgressTask Begin(string name) => this;

        public void Say(string line)
        {
            // Nobody watches.
        }

        public void Note(string line) => Say(line);

        public void Show(double? share, string text, IReadOnlyList<ProgressFact>? facts = null)
        {
            // Nobody watches.
        }

        public void Dispose()
        {
            // Nothing is held.
        }
    }
}
