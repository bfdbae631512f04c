using System.Diagnostics;
using System.Text.Json.Nodes;
using Aurigraph.Runs.Tests;

namespace Aurigraph.Architecture.Tests;

/// <summary>The settings of the runtime that projects get from the package <c>Aurigraph.Sim</c>.</summary>
public sealed class PackageSettingsTests : IDisposable
{
    private const string Invariant = "System.Globalization.Invariant";
    private const string LargeObjects = "System.GC.LOHThreshold";
    private const string WithCultures = "<InvariantGlobalization>false</InvariantGlobalization>";

    // MSBuild imports this file at the same point as the targets of packages.
    private readonly ScenarioFolder _folder = ScenarioFolder.With(
        "Directory.Build.targets", File.ReadAllText(RepositoryFolder.PathOf("scenarios/Library/Aurigraph.Sim.targets")));

    public PackageSettingsTests() =>
        File.Copy(RepositoryFolder.PathOf("scenarios/CommandLine/RuntimeSettings.targets"), _folder["RuntimeSettings.targets"]);

    public void Dispose() => _folder.Dispose();

    [Fact]
    public async Task A_program_keeps_its_own_settings_and_its_event_sources_and_gets_the_other_defaults()
    {
        Write("shop", WithCultures, $"""<RuntimeHostConfigurationOption Include="{LargeObjects}" Value="100000" />""");

        Dictionary<string, string> settings = await SettingsAsync("shop");

        Assert.Equal(("false", "100000", "false"), (settings[Invariant], settings[LargeObjects], settings["System.GC.Concurrent"]));
        Assert.Equal("0", settings["System.Threading.ThreadPool.UnfairSemaphoreSpinLimit"]);
        Assert.False(settings.ContainsKey("System.Diagnostics.Tracing.EventSource.IsSupported"));
    }

    [Theory]
    [InlineData("", "true")]
    [InlineData(WithCultures, "false")]
    [InlineData("<AurigraphRuntimeSettings>false</AurigraphRuntimeSettings>", "false")]
    public async Task Tests_get_the_culture_settings_of_their_program_and_no_others(string ofProgram, string invariant)
    {
        Write("shop", ofProgram, "");
        Write("tests", "<IsTestProject>true</IsTestProject>", """<ProjectReference Include="shop.csproj" />""");

        Dictionary<string, string> settings = await SettingsAsync("tests");

        Assert.Equal(invariant, settings[Invariant]);
        Assert.False(settings.ContainsKey(LargeObjects));
    }

    private void Write(string project, string properties, string items) => File.WriteAllText(_folder[$"{project}.csproj"], $"""
        <Project Sdk="Microsoft.NET.Sdk">
          <PropertyGroup><OutputType>Exe</OutputType><TargetFramework>net11.0</TargetFramework>{properties}</PropertyGroup>
          <ItemGroup>{items}</ItemGroup>
        </Project>
        """);

    private async Task<Dictionary<string, string>> SettingsAsync(string project)
    {
        const string Item = "RuntimeHostConfigurationOption";
        string[] arguments =
            ["msbuild", _folder[$"{project}.csproj"], "-nodeReuse:false", "-t:AurigraphTestWithCultureOfNodes", $"-getItem:{Item}"];
        var start = new ProcessStartInfo("dotnet", arguments) { RedirectStandardOutput = true, UseShellExecute = false };
        using Process process = Process.Start(start)!;
        using var deadline = new CancellationTokenSource(TimeSpan.FromMinutes(5));
        string output = await process.StandardOutput.ReadToEndAsync(deadline.Token);
        await process.WaitForExitAsync(deadline.Token);
        Assert.True(process.ExitCode == 0, output);
        return JsonNode.Parse(output)!["Items"]![Item]!.AsArray()
            .ToDictionary(item => (string)item!["Identity"]!, item => (string)item!["Value"]!, StringComparer.Ordinal);
    }
}
