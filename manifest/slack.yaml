# The Slack app, for "Create an app from a manifest". `plenary manifest slack` fills in the addresses.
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
      description: Share this message as news of your group

oauth_config:
  redirect_urls:
    - PLENARY_URL/slack/oauth_redirect
  scopes:
    bot:
      - app_mentions:read # to be asked by mention
      - chat:write # to post and edit its own messages, where it has been invited
      - commands # /wg
      - im:write # to open the conversation that a reminder goes to
      - channels:read # to know who is in its channels, and to hear when they change
      - groups:read # the same of private channels
      - users:read # name, language and time zone of somebody who asks, and whether an account is closed
      - users:read.email # to propose, never to make, the link of two accounts of one person
      # To look for a message of its own by its metadata, after Slack left unanswered whether it was
      # posted; otherwise a reminder might come twice and a vote's message be lost. And for the replies under
      # a vote's message, which reach the other platforms; and for mentions that Slack reports only as
      # messages. With them Slack sends every message of the bot's channels; the others are discarded unread.
      # Without these three it works too: such a message may be repeated, marked as a repeat, and only a reply
      # that mentions the bot is a comment.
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
