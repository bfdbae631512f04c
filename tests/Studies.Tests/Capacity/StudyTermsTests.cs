using Aurigraph.Capacity.Search;
using Aurigraph.Capacity.Study;
using Aurigraph.Reports.Tests.Capacity;
using Aurigraph.Runs;
using Aurigraph.Scenarios;
using Aurigraph.Scenarios.Tests;
using Aurigraph.Studies.Capacity.Questions;
using Aurigraph.Units;

namespace Aurigraph.Studies.Tests.Capacity;

public sealed class StudyTermsTests
{
    [Fact]
    public void A_study_keeps_its_scenario_and_its_options_for_later_questions()
    {
        using var folder = new TemporaryFolder();
        ScenarioReading reading = ScenarioReader.Read("option-b", ["seed=7"]);
        var scenario = new LoadedScenario("option-b", ["seed=7"], reading.Experiment!, reading);
        CapacityStudy sample = SampleStudies.Options;
        CapacityStudy study = sample with
        {
            Scenarios = [sample.Subject! with { Experiment = scenario.Experiment }],
            ServiceLevel = "finality.p95 < 1s",
        };
        var settings = new CapacitySettings([], 2) { SearchesEachSeed = true, Fixed = ["storage"], Horizon = Duration.FromSeconds(7_200) };

        StudyTerms.Save(study, settings, [scenario], folder[""]);

        Assert.Equal(reading.ResolvedYaml, ScenarioReader.ReadClosedFile(folder[StudyTerms.ScenarioFileName], []).ResolvedYaml);
        Assert.Equal(
            "aurigraph-sim capacity option-b --slo \"finality.p95 < 1s\" --set \"seed=7\" --what-if disk=nvme --fix storage --seeds 2 "
                + "--no-plan --horizon 2h --out 'my answers'",
            new Inquiry(scenario, StudyTerms.Read(folder[StudyTerms.FileName]), "disk=nvme").Command("my answers"));
    }
}
