using System.Reflection;
using System.Runtime.CompilerServices;
using Aurigraph.Applications;

namespace Aurigraph.Sim.Testing.Tests;

/// <summary>Lists the public types of an assembly with their members, and every type of this project that they lead to.</summary>
internal sealed class ApiSurface
{
    private const BindingFlags Declared = BindingFlags.Public | BindingFlags.Instance | BindingFlags.Static | BindingFlags.DeclaredOnly;

    private readonly HashSet<Type> _reached = [];
    private readonly Queue<Type> _waiting = new();

    /// <summary>One line for each type, base type and member.</summary>
    public static IEnumerable<string> Of(Assembly assembly)
    {
        var surface = new ApiSurface();
        Type[] shipped = [.. WithReferences(assembly, []).SelectMany(a => a.GetExportedTypes())];
        foreach (Type type in assembly.GetExportedTypes())
            surface.Reach(type);
        List<string> entries = [];
        while (surface._waiting.TryDequeue(out Type? type))
        {
            entries.AddRange(surface.Entries(type).Select(entry => $"{type.FullName}: {entry}"));
            // Users match on the subclasses of what they are given. They are never given an application: they bring their own.
            foreach (Type kind in shipped.Where(t => type != typeof(IApplication) && type.IsAssignableFrom(t))
                .Concat(type.GetNestedTypes()))
                surface.Reach(kind);
        }
        return entries;
    }

    private static bool IsOurs(AssemblyName assembly) => assembly.Name!.StartsWith("Aurigraph.", StringComparison.Ordinal);

    private static HashSet<Assembly> WithReferences(Assembly assembly, HashSet<Assembly> found)
    {
        if (found.Add(assembly))
        {
            foreach (AssemblyName name in assembly.GetReferencedAssemblies().Where(IsOurs))
                WithReferences(Assembly.Load(name), found);
        }
        return found;
    }

    private static string KindOf(Type type) => type switch
    {
        { IsEnum: true } => "enum",
        { IsInterface: true } => "interface",
        { IsValueType: true } => "struct",
        _ => type.GetMethod("<Clone>$", Declared) is null ? "class" : "record",
    };

    private static string Static(bool isStatic) => isStatic ? "static " : "";

    private void Reach(Type type)
    {
        if (IsOurs(type.Assembly.GetName()) && !type.IsGenericParameter && _reached.Add(type))
            _waiting.Enqueue(type);
    }

    private IEnumerable<string> Entries(Type type) =>
    [
        KindOf(type),
        .. type.BaseType is { } parent && parent.Assembly != typeof(object).Assembly ? [$"is {Name(parent)}"] : Array.Empty<string>(),
        // The interfaces of an enum belong to the runtime.
        .. type.GetInterfaces().Where(i => i.IsVisible && !type.IsEnum).Select(i => $"is {Name(i)}"),
        .. type.GetConstructors().Select(c => $"new({Parameters(c.GetParameters())})"),
        .. type.GetFields(Declared).Where(f => !f.IsSpecialName).Select(f =>
            type.IsEnum ? $"{f.Name} = {f.GetRawConstantValue()}" : $"{Static(f.IsStatic)}{Name(f.FieldType)} {f.Name}"),
        .. type.GetEvents(Declared).Select(e => $"event {Name(e.EventHandlerType!)} {e.Name}"),
        .. type.GetProperties(Declared).SelectMany(p => p.GetAccessors().Select(accessor => Accessor(p, accessor))),
        // Of what the compiler writes, only Deconstruct does not follow from the other lines.
        .. type.GetMethods(Declared).Where(m => !m.IsDefined(typeof(CompilerGeneratedAttribute)) || m.Name == "Deconstruct")
            .Where(m => !m.IsSpecialName || m.Name.StartsWith("op_", StringComparison.Ordinal))
            .Select(m => $"{Static(m.IsStatic)}{Name(m.ReturnType)} {m.Name}({Parameters(m.GetParameters())})"),
    ];

    private string Accessor(PropertyInfo property, MethodInfo accessor)
    {
        string kind = accessor == property.GetMethod ? "get"
            : accessor.ReturnParameter.GetRequiredCustomModifiers().Contains(typeof(IsExternalInit)) ? "init" : "set";
        string name = property.GetIndexParameters() is [_, ..] index ? $"this[{Parameters(index)}]" : property.Name;
        return $"{Static(accessor.IsStatic)}{Name(property.PropertyType)} {name} {kind}";
    }

    private string Parameters(ParameterInfo[] parameters) => string.Join(", ", parameters.Select(p =>
        $"{(p.IsDefined(typeof(ParamArrayAttribute)) ? "params " : "")}{Name(p.ParameterType)} {p.Name}" +
        (p.IsOptional ? $" = {p.DefaultValue ?? "default"}" : "")));

    /// <summary>Names a type in a signature, which makes it part of the surface.</summary>
    private string Name(Type type)
    {
        if (type.GetElementType() is { } element)
            return Name(element) + (type.IsArray ? "[]" : "&");
        if (Nullable.GetUnderlyingType(type) is { } value)
            return Name(value) + "?";
        Reach(type.IsGenericType ? type.GetGenericTypeDefinition() : type);
        return type.IsGenericType ? $"{type.Name.Split('`')[0]}<{string.Join(", ", type.GetGenericArguments().Select(Name))}>" : type.Name;
    }
}
