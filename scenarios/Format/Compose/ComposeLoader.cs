namespace Aurigraph.Scenarios.Compose;

/// <summary>Loads the services of Compose files that share their variables: follows <c>include</c>, <c>extends</c> and
/// <c>env_file</c>, and merges the files.</summary>
/// <param name="variables">The variables of the project.</param>
/// <param name="budget">The limits, shared with included projects.</param>
/// <param name="remarks">Gets what was not read.</param>
/// <param name="including">Full paths of the files that include these.</param>
internal sealed class ComposeLoader(
    Func<string, string?> variables, ComposeBudget budget, List<string> remarks, IReadOnlyList<string> including)
{
    private readonly Dictionary<string, OrderedDictionary<string, ComposeNode>> _extended = [];
    private readonly Dictionary<(string Path, bool IsRaw), OrderedDictionary<string, ComposeNode>> _envFiles = [];

    /// <summary>Variables from files, under those that are set already. Later files win over earlier ones.</summary>
    public static Func<string, string?> WithFiles(Func<string, string?> outer, IEnumerable<string> paths, ComposeBudget budget)
    {
        Dictionary<string, string?> found = [];
        string? Known(string name) => outer(name) ?? found.GetValueOrDefault(name);
        foreach (string path in paths)
        {
            foreach ((string name, ComposeNode value) in DotEnvFile.Read(path, Known, budget, isRaw: false))
                found[name] = value.Problem is null ? value.Text : null;
        }
        return Known;
    }

    /// <summary>The services by name. Their <c>environment</c> holds the variables of their <c>env_file</c>, too.</summary>
    /// <param name="paths">The files; later ones override earlier ones.</param>
    /// <param name="folder">Where relative paths in them start.</param>
    /// <exception cref="ComposeException">A file is invalid, or the project exceeds a limit.</exception>
    public OrderedDictionary<string, ComposeNode> Load(IEnumerable<string> paths, string folder)
    {
        OrderedDictionary<string, ComposeNode> all = [];
        foreach (string path in paths)
        {
            foreach (ComposeNode document in ComposeYaml.Read(new(path, folder), variables, budget))
            {
                OrderedDictionary<string, ComposeNode> own = Included(document, path);
                Add(own, ServicesOf(document));
                if (document.Entries?.GetValueOrDefault("services") is { IsReset: true } or { Replaces: true })
                    all.Clear();
                Add(all, own.Keys.Select(name => KeyValuePair.Create(name, Extended(name, own, []))));
            }
        }
        return new(all.Where(s => !s.Value.IsReset).Select(s => KeyValuePair.Create(s.Key, WithEnvFiles(s.Value))));
    }

    private void Add(OrderedDictionary<string, ComposeNode> all, IEnumerable<KeyValuePair<string, ComposeNode>> services)
    {
        foreach ((string name, ComposeNode service) in services)
        {
            all[name] = Merged(all.GetValueOrDefault(name), service);
            if (all.Count > ComposeBudget.ServicesMax)
                throw service.At.Error("services", $"there are more than the limit of {ComposeBudget.ServicesMax:N0}; use replicas");
        }
    }

    private ComposeNode Merged(ComposeNode? under, ComposeNode over)
    {
        budget.Spend(under?.Size ?? 0, over.At);
        return ComposeMerge.Of(under, over);
    }

    private IEnumerable<KeyValuePair<string, ComposeNode>> ServicesOf(ComposeNode document)
    {
        // Files of version 1 have their services at the top.
        IEnumerable<KeyValuePair<string, ComposeNode>> services = document["services"] is { } stated ? stated.Entries ?? []
            : document["version"]?.Text is not (null or "1") || document["include"] is not null ? []
            : document.Present.Where(e => e.Value.Entries is not null && !e.Key.StartsWith("x-", StringComparison.Ordinal)
                && e.Key is not ("services" or "volumes" or "networks" or "secrets" or "configs"));
        if (document["services"] is null && !services.Any(s => s.Value.Present.Any(k =>
            k.Key is "image" or "build" or "extends" or "environment" or "mem_limit" or "cpuset" or "cpu_quota")))
            return [];
        return services.Select(s => KeyValuePair.Create(s.Key, Normal(s.Key, s.Value)));
    }

    private ComposeNode Normal(string name, ComposeNode written)
    {
        if (written.Entries is null && written.AsList.Count > 0)
            throw written.At.Error($"services.{name}", "a group of keys such as `image` was expected; check the indentation");
        ComposeNode service = ComposeMerge.Normal(written, variables);
        budget.Spend(Math.Max(0, service.Size - written.Size), written.At);
        return service;
    }

    private OrderedDictionary<string, ComposeNode> Included(ComposeNode document, string path)
    {
        OrderedDictionary<string, ComposeNode> all = [];
        string[] chain = [.. including, Path.GetFullPath(path)];
        foreach (ComposeNode item in document["include"]?.AsList ?? [])
        {
            string[] files = [.. (item["path"] ?? item).AsList.Select(p => Existing(p, "include"))];
            if (files.Length == 0)
                throw item.At.Error("include", "the path of a file was expected");
            if (files.Any(f => chain.Contains(Path.GetFullPath(f))))
                throw item.At.Error("include", "the files include each other in a cycle; remove this entry");
            if (chain.Length > ComposeBudget.DepthMax)
                throw item.At.Error("include", $"files are nested deeper than the limit of {ComposeBudget.DepthMax}; flatten them");
            string folder = item["project_directory"] is { } own
                ? own.At.Resolve(own.Needed("include.project_directory")) : Path.GetDirectoryName(files[0]) ?? "";
            IEnumerable<string> envFiles = item["env_file"]?.AsList.Select(p => Existing(p, "include.env_file"))
                ?? new[] { Path.Combine(folder, ".env") }.Where(File.Exists);
            ComposeLoader inner = new(WithFiles(variables, envFiles, budget), budget, remarks, chain);
            foreach ((string name, ComposeNode service) in inner.Load(files, folder))
            {
                if (all.TryAdd(name, service))
                    budget.Spend(1, item.At);
                else if (Path.GetFullPath(all[name].At.File) != Path.GetFullPath(service.At.File))
                    throw item.At.Error("include", $"the service {name} is in {all[name].At.File}, too; rename one of them");
            }
        }
        return all;
    }

    private ComposeNode Extended(string name, OrderedDictionary<string, ComposeNode> services, IReadOnlyList<ComposeNode> chain)
    {
        ComposeNode service = services[name];
        if (service["extends"] is not { AsList.Count: > 0 } extends)
            return service;
        string key = $"services.{name}.extends";
        if (chain.Any(s => ReferenceEquals(s, service)))
            throw extends.At.Error(key, "the services extend each other in a cycle; remove one `extends`");
        if (chain.Count >= ComposeBudget.DepthMax)
            throw extends.At.Error(key, $"the chain is longer than the limit of {ComposeBudget.DepthMax}; extend its first service");
        string parent = (extends["service"] ?? extends).Needed($"{key}.service");
        if (extends["file"] is { } file)
            services = ServicesIn(Existing(file, $"{key}.file"));
        if (!services.ContainsKey(parent))
            throw extends.At.Error(key, "the service that it names is not in that file; check `service` and `file`");
        OrderedDictionary<string, ComposeNode> own = new(service.Entries!.Where(e => e.Key != "extends"));
        return Merged(Extended(parent, services, [.. chain, service]), service.With(own));
    }

    private OrderedDictionary<string, ComposeNode> ServicesIn(string path)
    {
        if (_extended.TryGetValue(Path.GetFullPath(path), out OrderedDictionary<string, ComposeNode>? known))
            return known;
        OrderedDictionary<string, ComposeNode> services = [];
        foreach (ComposeNode document in ComposeYaml.Read(new(path, Path.GetDirectoryName(path) ?? ""), variables, budget))
            Add(services, ServicesOf(document));
        return _extended[Path.GetFullPath(path)] = services;
    }

    private ComposeNode WithEnvFiles(ComposeNode service)
    {
        if (service["env_file"] is not { } files)
            return service;
        OrderedDictionary<string, ComposeNode> environment = [];
        foreach (ComposeNode item in files.AsList)
        {
            string path = item.At.Resolve((item["path"] ?? item).Needed("env_file"));
            if (!File.Exists(path))
            {
                // Such files hold secrets, so many copies of a project lack them.
                if (!"false".Equals(item["required"]?.Text, StringComparison.OrdinalIgnoreCase))
                    remarks.Add($"Not read, because it is missing: the env_file {path}.");
                continue;
            }
            (string Path, bool IsRaw) file = (Path.GetFullPath(path), item["format"]?.Text == "raw");
            if (!_envFiles.TryGetValue(file, out OrderedDictionary<string, ComposeNode>? read))
                _envFiles[file] = read = DotEnvFile.Read(path, variables, budget, file.IsRaw);
            budget.Spend(item.With(read).Size, item.At);
            foreach ((string name, ComposeNode value) in read)
                environment[name] = value;
        }
        foreach ((string name, ComposeNode value) in service["environment"]?.Present ?? [])
            environment[name] = value;
        OrderedDictionary<string, ComposeNode> keys = new(service.Entries!.Where(e => e.Key != "env_file"))
        {
            ["environment"] = new ComposeNode(files.At).With(environment),
        };
        return service.With(keys);
    }

    private static string Existing(ComposeNode written, string key)
    {
        string text = written.Needed(key);
        if (text.Contains("://", StringComparison.Ordinal) || text.StartsWith("git@", StringComparison.Ordinal))
            throw written.At.Error(key, "remote files are not fetched; save the output of `docker compose config`, and name that file");
        string path = written.At.Resolve(text);
        return File.Exists(path) ? path : throw written.At.Error(key, $"there is no file {path}; copy it there, or correct the path");
    }
}
