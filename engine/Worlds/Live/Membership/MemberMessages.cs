using Akka.Configuration;

namespace Aurigraph.Live.Membership;

/// <summary>Limits what a member of an Akka cluster reads to what members need: texts, numbers, bytes, the messages of Akka.Cluster and
/// Akka.Delivery, and the search for an actor.</summary>
/// <remarks><c>allow-unregistered-types</c> only keeps a member from sending other types. A receiver uses whichever serializer the sender
/// names, so those that create a type or an actor by its name are replaced. System messages are among them, because they can carry an
/// exception of any type. No actor may therefore watch a remote one.</remarks>
internal static class MemberMessages
{
    private static readonly string Refusing = typeof(RefusingSerializer).AssemblyQualifiedName!;

    /// <summary>Settings that every member needs.</summary>
    public static Config Settings { get; } = ConfigurationFactory.ParseString($$"""
        akka.actor {
          serialization-settings.allow-unregistered-types = off
          serializers {
            json = "{{Refusing}}"
            proto = "{{Refusing}}"
            daemon-create = "{{Refusing}}"
            akka-system-msg = "{{Refusing}}"
            akka-misc = "{{typeof(IdentitySerializer).AssemblyQualifiedName}}"
          }
        }
        """);
}
