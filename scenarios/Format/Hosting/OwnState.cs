using System.Collections;
using System.Globalization;
using System.Reflection;
using System.Runtime.CompilerServices;
using System.Security.Cryptography;
using System.Text;
using Aurigraph.Applications;
using Aurigraph.Measurement;

namespace Aurigraph.Scenarios.Hosting;

/// <summary>Notices if an application changes its own fields. All simulated nodes share one object, so comparing their results cannot show
/// what a restart would forget, or what only some nodes would know.
/// <para>It follows the instance and static fields of the application's class into the user's own objects and into collections. It looks
/// into no other class of .NET, such as <see cref="Lazy{T}"/> or a regular expression, which change without harm.</para></summary>
public sealed class OwnState
{
    private const int DepthMax = 32;
    private const BindingFlags OfInstance =
        BindingFlags.Instance | BindingFlags.Public | BindingFlags.NonPublic | BindingFlags.DeclaredOnly;

    private readonly IApplication _application;
    private readonly (FieldInfo Field, int Hash)[] _before;

    /// <summary>Records the fields as they are now. The application must not be running.</summary>
    public OwnState(IApplication application)
    {
        _application = application;
        _before = [.. FieldsOf(application.GetType(), OfInstance | BindingFlags.Static).Select(field => (field, HashOf(field)))];
    }

    /// <summary>A warning for each field that has changed since; usually empty. The application must not be running.</summary>
    public IReadOnlyList<Warning> Warnings() =>
    [
        .. _before.Where(before => HashOf(before.Field) != before.Hash).Select(before => new Warning("application.own-state",
            $"{NameOf(before.Field)} has changed while the application ran. Each real node has its own copy, which a restart resets, so "
            + "nodes may get different results. Keep all state in accounts.")),
    ];

    /// <summary>A digest of the present values of an application's fields. It is the same in every process, and so tells whether a program
    /// has passed other settings to the constructor.</summary>
    public static string DigestOf(IApplication application) => DigestOf(
        FieldsOf(application.GetType(), OfInstance | BindingFlags.Static).Select(field => field.GetValue(application)).ToArray(),
        new(ReferenceEqualityComparer.Instance), depth: 0);

    private static string DigestOf(object? value, Dictionary<object, string> known, int depth)
    {
        if (value is null || depth > DepthMax)
            return "";
        if (value is byte[] bytes)
            return Convert.ToHexString(SHA256.HashData(bytes));
        if (value is Delegate function)
            return $"{function.Method} {DigestOf(function.Target, known, depth + 1)}";
        if (PartsOf(value) is not { } parts)
            return value is ValueType or string ? Convert.ToString(value, CultureInfo.InvariantCulture)! : value.GetType().Name;
        if (!known.TryAdd(value, ""))
            return known[value];
        IEnumerable<string> digests = parts.Cast<object?>().Select(part => DigestOf(part, known, depth + 1));
        // The order of a hash table differs between processes.
        if (value is IEnumerable and not IList)
            digests = digests.Order(StringComparer.Ordinal);
        return known[value] = Convert.ToHexString(SHA256.HashData(Encoding.UTF8.GetBytes(string.Join('\0', digests))));
    }

    private static bool IsOfUser(Type type) => UserLibraries.Contains(type.Assembly.GetName());

    private static IEnumerable<FieldInfo> FieldsOf(Type? type, BindingFlags which) =>
        type is null ? [] : type.GetFields(which).Concat(type.BaseType is { } parent && IsOfUser(parent) ? FieldsOf(parent, which) : []);

    /// <summary>The compiler names the fields of properties and of constructors' parameters like <c>&lt;Prices&gt;k__Field</c>.</summary>
    private static string NameOf(FieldInfo field) => $"{field.DeclaringType!.Name}.{field.Name.TrimStart('<').Split('>')[0]}";

    /// <summary>The values that an object consists of; null if it is not looked into.</summary>
    private static IEnumerable? PartsOf(object value)
    {
        Type type = value.GetType();
        bool isPairOrTuple = type is { IsValueType: true, IsGenericType: true };
        if (value is not (Enum or Delegate or Array) && (IsOfUser(type) || isPairOrTuple))
            return FieldsOf(type, OfInstance).Select(field => field.GetValue(value));
        return value is Array || type.Namespace?.StartsWith("System.Collections", StringComparison.Ordinal) == true
            ? value as IEnumerable : null;
    }

    private static int HashOf(object? value, HashSet<object> seen, int depth)
    {
        if (value is null || depth > DepthMax)
            return 0;
        if (PartsOf(value) is not { } parts)
            return value is ValueType or string ? value.GetHashCode() : RuntimeHelpers.GetHashCode(value);
        var hash = default(HashCode);
        foreach (object? part in value is ValueType || seen.Add(value) ? parts : Array.Empty<object>())
            hash.Add(HashOf(part, seen, depth + 1));
        return hash.ToHashCode();
    }

    private int HashOf(FieldInfo field) => HashOf(field.GetValue(_application), new(ReferenceEqualityComparer.Instance), depth: 0);
}
