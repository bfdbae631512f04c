namespace Aurigraph.Scenarios.Compose;

/// <summary>A loaded Compose project.</summary>
/// <param name="Files">The files that were merged, and <c>.env</c> if there is one.</param>
/// <param name="Services">The services that start.</param>
/// <param name="Remarks">What was not read or does not start.</param>
internal sealed record ComposeProject(IReadOnlyList<string> Files, IReadOnlyList<ComposeService> Services, IReadOnlyList<string> Remarks)
{
    private static readonly string[] UsualNames = ["compose.yaml", "compose.yml", "docker-compose.yml", "docker-compose.yaml"];

    /// <summary>Loads a project as <c>docker compose up</c> would.</summary>
    /// <exception cref="ComposeException">A file is invalid, no service starts, or the project exceeds a limit.</exception>
    public static ComposeProject Load(ComposeRequest request)
    {
        ComposeBudget budget = new();
        List<string> remarks = [];
        string first = request.Paths[0];
        string folder = Directory.Exists(first) ? first : Path.GetDirectoryName(first) ?? "";
        string[] envFiles = [.. new[] { Path.Combine(folder, ".env") }.Where(File.Exists)];
        Func<string, string?> outer = request.Variables;
        Func<string, string?> variables = ComposeLoader.WithFiles(outer, envFiles, budget);
        IReadOnlyList<string> files = request.Paths.Count > 1 ? request.Paths : Found(new(first, folder), variables);
        if (files.FirstOrDefault(f => !File.Exists(f)) is { } missing)
            throw new ComposePlace(missing, "").Error("", "there is no such file; name Docker Compose files, or one folder");
        OrderedDictionary<string, ComposeNode> all =
            new ComposeLoader(variables, budget, remarks, []).Load(files, Path.GetDirectoryName(files[0]) ?? "");
        ComposePlace whole = new(files[0], folder);
        if (all.Count == 0)
            throw whole.Error("services", "no services were found; a Docker Compose file was expected");
        HashSet<string> active = [.. (request.Profiles.Count > 0 ? request.Profiles : [variables("COMPOSE_PROFILES") ?? ""])
            .SelectMany(p => p.Split(',', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries))];
        List<ComposeService> services = [];
        List<string> idle = [];
        foreach ((string name, ComposeNode node) in all)
        {
            string[] profiles = ProfilesOf(node);
            if (profiles.Length > 0 && !active.Contains("*") && !active.Overlaps(profiles))
                idle.Add($"{name} (--profile {profiles[0]})");
            else if (new ComposeService(name, node, remarks) is { Replicas: not 0 } service)
                services.Add(service);
            else
                idle.Add($"{name} (0 replicas)");
        }
        if (active.Except(all.Values.SelectMany(ProfilesOf).Append("*")).ToArray() is { Length: > 0 } unknown)
            remarks.Add($"No service has the profile {NameList.Of(unknown)}.");
        if (services.Count == 0)
            throw whole.Error("services", $"no service starts: {NameList.Of(idle)}; add the option, or replicas");
        if (services.Sum(s => s.Replicas ?? 1) > ComposeBudget.ContainersMax)
            throw whole.Error("services", $"they exceed the limit of {ComposeBudget.ContainersMax:N0} containers; lower `replicas`");
        if (idle.Count > 0)
            remarks.Add($"Left out, because they do not start by default: {NameList.Of(idle)}.");
        return new([.. files, .. envFiles], services, remarks);
    }

    private static string[] ProfilesOf(ComposeNode service) => [.. service["profiles"]?.AsList.Select(p => p.Needed("profiles")) ?? []];

    /// <summary>The files that one path stands for. A file with a usual name is started without <c>-f</c>, just as its folder.</summary>
    private static string[] Found(ComposePlace named, Func<string, string?> variables)
    {
        bool isFolder = Directory.Exists(named.File);
        if (!isFolder && !UsualNames.Contains(Path.GetFileName(named.File)))
            return [named.File];
        string[] separators = variables("COMPOSE_PATH_SEPARATOR") is { Length: > 0 } own ? [own]
            : OperatingSystem.IsWindows() ? [";"] : [":", ";"];
        string[] listed =
            [.. (variables("COMPOSE_FILE") ?? "").Split(separators, StringSplitOptions.RemoveEmptyEntries).Select(named.Resolve)];
        if (isFolder ? listed.Length > 0 : listed.Any(f => Path.GetFullPath(f) == Path.GetFullPath(named.File)))
            return listed;
        string main = !isFolder ? named.File : UsualNames.Select(named.Resolve).FirstOrDefault(File.Exists)
            ?? throw named.Error("", "the folder has no compose.yaml or docker-compose.yml; name the file");
        string stem = Path.GetFileNameWithoutExtension(main);
        string[] overrides = [$"{stem}.override.yml", $"{stem}.override.yaml", .. UsualNames.Select(n => n.Replace(".", ".override."))];
        return [main, .. overrides.Select(named.Resolve).Where(File.Exists).Take(1)];
    }
}
