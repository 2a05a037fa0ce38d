# A fob reader for DCTRL: an ESP32 with an RC522 module and an active buzzer.
# Put wifi_ssid and wifi_password into secrets.yaml, and adjust the pins to your wiring.
substitutions:
  name: "@NAME@"

esphome:
  name: "@HOST@"

esp32:
  board: esp32dev
  framework: {type: esp-idf}

wifi:
  ssid: !secret wifi_ssid
  password: !secret wifi_password
  # Power saving would delay each fob.
  power_save_mode: none
  reboot_timeout: 0s

mqtt:
  broker: !secret mqtt_broker
  username: "@USER@"
  password: "@PASSWORD@"
  # @TLS@
  topic_prefix: "${name}"
  discovery: false
  discover_ip: false
  log_topic: null
  reboot_timeout: 0s
  birth_message: {topic: "${name}/reader", payload: online}
  will_message: {topic: "${name}/reader", payload: offline}
  shutdown_message: {topic: "${name}/reader", payload: offline}
  on_message:
    - topic: ${name}/result
      payload: accepted
      then: [output.turn_on: buzzer, delay: 100ms, output.turn_off: buzzer]
    - topic: ${name}/result
      payload: refused
      then: [output.turn_on: buzzer, delay: 900ms, output.turn_off: buzzer]

output:
  - {platform: gpio, id: buzzer, pin: GPIO26}

spi: {clk_pin: GPIO18, miso_pin: GPIO19, mosi_pin: GPIO23}

rc522_spi:
  cs_pin: GPIO21
  update_interval: 100ms
  on_tag:
    then:
      - mqtt.publish:
          topic: ${name}/fob
          payload: !lambda "return x;"
          retain: false
