namespace Aurigraph.Rollout.Tests.Running;

/// <summary>The rollout of a scenario in a temporary folder.</summary>
internal sealed class WrittenRollout : IDisposable
{
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("aurigraph-rollout-");

    public WrittenRollout(string scenario, IReadOnlyDictionary<string, string>? passwords = null) =>
        SampleRollout.Read(scenario, passwords).WriteTo(_folder.FullName);

    public string this[string path] => Path.Combine(_folder.FullName, path);

    /// <summary>Full paths of the files with such a name, in all folders; at least one.</summary>
    public string[] Find(string pattern)
    {
        string[] found = Directory.GetFiles(_folder.FullName, pattern, SearchOption.AllDirectories);
        Assert.NotEmpty(found);
        return found;
    }

    /// <summary>Runs a program in the folder, asserts that it succeeds, and returns its output.</summary>
    public async Task<string> PassesAsync(string program, params string[] arguments)
    {
        (int exit, string said) = await Tool.RunAsync(program, _folder.FullName, arguments);
        Assert.True(exit == 0, said);
        return said;
    }

    public void Dispose() => _folder.Delete(recursive: true);
}
