# The Slack app, for "Create an app from a manifest". `plenary manifest slack` fills in the URLs.
display_information:
  name: Plenary
  description: Working groups, updates, votes and meetings of your community
  background_color: "#1f3a5f"

features:
  app_home:
    home_tab_enabled: true
    messages_tab_enabled: true
    messages_tab_read_only_enabled: false
  bot_user:
    display_name: Plenary
    always_online: true
  slash_commands:
    - command: /wg
      url: PLENARY_URL/slack/events
      description: Groups, updates, votes and meetings
      usage_hint: join | update | poll | vote | meetings | help
      # People and channels come as ids, so that nobody is mistaken for a person with the same name.
      should_escape: true
  shortcuts:
    - name: Put to a vote
      type: message
      callback_id: put_to_vote
      description: Ask what people think of this message
    - name: Post as update
      type: message
      callback_id: post_as_update
      description: Share this message as an update in your group

oauth_config:
  redirect_urls:
    - PLENARY_URL/slack/oauth_redirect
  scopes:
    bot:
      - app_mentions:read # to receive mentions
      - chat:write # to post and edit its own messages, where it has been invited
      - commands # /wg
      - im:write # to open the conversation that a reminder goes to
      - channels:read # to know who is in its channels, and to hear when they change
      - groups:read # the same for private channels
      - users:read # name, language and time zone of its users, and whether an account is deactivated
      - users:read.email # to suggest linking two accounts of one person; it never links them itself
      # The next three scopes let Plenary find its own message by its metadata when Slack has not confirmed that
      # it was posted. Otherwise a reminder might arrive twice, or a vote's message might be lost. They also
      # deliver replies under a vote's message, which are shown on the other platforms, and mentions that Slack
      # reports only as messages. Slack then sends every message in the bot's channels, and Plenary discards
      # the others unread. Plenary also works without these scopes, but an unconfirmed message may be sent
      # again, marked as a repeat, and a reply counts as a comment only if it mentions the bot.
      - channels:history
      - groups:history
      - im:history
      - files:read # to keep a copy of the files that people post with an update; without it they stay links
    bot_optional:
      - files:read

settings:
  event_subscriptions:
    request_url: PLENARY_URL/slack/events
    bot_events:
      - app_home_opened
      - app_mention
      - app_uninstalled
      - channel_archive
      - channel_deleted
      - channel_id_changed
      - channel_left
      - grid_migration_finished
      - group_archive
      - group_deleted
      - group_left
      - member_joined_channel
      - member_left_channel
      - message.channels
      - message.groups
      - message.im # what people write to the bot in private
      - tokens_revoked
      - user_change # to hear at once that an account is deactivated
  interactivity:
    is_enabled: true
    request_url: PLENARY_URL/slack/events
  org_deploy_enabled: false
  socket_mode_enabled: false
  token_rotation_enabled: false
