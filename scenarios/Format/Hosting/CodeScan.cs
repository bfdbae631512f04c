using System.Reflection;
using System.Runtime.CompilerServices;
using Aurigraph.Applications;

namespace Aurigraph.Scenarios.Hosting;

/// <summary>Follows the calls in the compiled code of an application, and finds clocks, unseeded randomness and the like. Simulated nodes
/// share one process, so comparing their results would miss most of these.
/// <para>It does not look into the libraries of .NET, and cannot follow reflection or delegates that the application is given.</para>
/// </summary>
internal sealed class CodeScan
{
    private const int UsesMax = 10;
    private const BindingFlags Declared =
        BindingFlags.Instance | BindingFlags.Public | BindingFlags.NonPublic | BindingFlags.DeclaredOnly;

    private readonly HashSet<Assembly> _own;
    private readonly HashSet<(Module, int)> _seen = [];
    private readonly List<UnrepeatableUse> _uses = [];

    // Direct calls are followed first, so a method that is reached in both ways counts as direct.
    private readonly Queue<Step> _direct = new(), _possible = new();

    private CodeScan(IEnumerable<MethodInfo> entries) => _own = [.. entries.Select(entry => entry.Module.Assembly)];

    /// <summary>Up to ten uses in a class that implements <see cref="IApplication"/>, the certain ones first.</summary>
    public static IReadOnlyList<UnrepeatableUse> Of(Type application)
    {
        // Previous only constructs another version, which is scanned by itself.
        MethodInfo[] entries = [.. application.GetInterfaceMap(typeof(IApplication)).TargetMethods
            .Where(method => IsOfUser(method) && method.ReturnType != typeof(IApplication))];
        var scan = new CodeScan(entries);
        scan._own.Add(application.Assembly);
        foreach (MethodInfo entry in entries)
            scan.Reach(entry, entry, isDirect: true);
        foreach (ConstructorInfo constructor in application.GetConstructors(Declared))
            scan.Reach(constructor, constructor, isDirect: false);
        while (scan._direct.TryDequeue(out Step? step) || scan._possible.TryDequeue(out step))
            scan.Visit(step);
        return [.. scan._uses.Distinct().OrderByDescending(use => use.IsCertain).Take(UsesMax)];
    }

    private static bool IsOfUser(MemberInfo member) =>
        member.DeclaringType is { IsArray: false } type && UserLibraries.Contains(type.Assembly.GetName());

    private static IEnumerable<Type> TypesOf(Assembly assembly)
    {
        try
        {
            return assembly.GetTypes();
        }
        catch (ReflectionTypeLoadException partly)
        {
            return partly.Types.OfType<Type>();
        }
    }

    private void Reach(MethodBase? method, MethodBase entry, bool isDirect)
    {
        if (method is null)
            return;
        isDirect &= _own.Contains(method.Module.Assembly);
        (isDirect ? _direct : _possible).Enqueue(new Step(method, entry, isDirect));
    }

    private void Visit(Step step)
    {
        (MethodBase method, MethodBase entry, bool isDirect) = step;
        if (!_seen.Add((method.Module, method.MetadataToken)))
            return;
        Reach(method.GetCustomAttribute<StateMachineAttribute>()?.StateMachineType.GetMethod("MoveNext", Declared), entry, isDirect);
        if (method != entry && method is { IsVirtual: true, IsFinal: false })
        {
            foreach (MethodInfo other in Overrides(method))
                Reach(other, entry, isDirect: false);
        }
        foreach (MemberInfo member in UsedMembers.Of(method))
        {
            if (UnrepeatableUse.Of(member, method, entry, isDirect) is { } use)
                _uses.Add(use);
            else if (member is FieldInfo { IsStatic: true } && IsOfUser(member))
                Reach(member.DeclaringType!.TypeInitializer, entry, isDirect: false);
            else if (IsOfUser(member))
                Reach(member as MethodBase, entry, isDirect);
        }
    }

    private IEnumerable<MethodInfo> Overrides(MethodBase method) => _own.SelectMany(TypesOf)
        .Where(type => type != method.DeclaringType && type.IsAssignableTo(method.DeclaringType))
        .SelectMany(type => type.GetMethods(Declared))
        .Where(other => other.IsVirtual && other.Name.Split('.')[^1] == method.Name);

    private sealed record Step(MethodBase Method, MethodBase Entry, bool IsDirect);
}
